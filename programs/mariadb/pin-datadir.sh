#!/bin/sh
# Makes a new installation keep its data in /var/lib/mysql, where every probe and recovery step expects it. Debian's
# packages from 11.8.6-5 default to /var/lib/mariadb. The result is the same as on a host that was upgraded to them.
# usage: check|pin
set -eu
wanted=/var/lib/mysql default=/var/lib/mariadb
fail() { echo "$*" >&2; exit 1; }
[ -d $default ] || exit 0
empty=$(mktemp -d)
trap 'rm -rf "$empty"' EXIT
effective=$(mariadbd --user=mysql --wsrep-on=OFF --skip-log-error --innodb-data-home-dir="$empty" --help --verbose 2>/dev/null | sed -n 's|^datadir  *\(/.*[^/]\)/*$|\1|p')
[ -n "$effective" ] || fail "mariadbd --help --verbose does not report a data directory"
[ "$effective" = $default ] || exit 0
[ "$1" = pin ] || exit 1

content=$(find $default/ -mindepth 1 -maxdepth 1 \( -name grastate.dat -o -type d \) -printf '%f\n')
own=$(echo "$content" | grep -vxE 'mysql|sys|performance_schema|lost\+found|[.#].*') || [ $? = 1 ]
[ -z "$own" ] || fail "$default contains data ($(echo "$own" | paste -sd' ')). Stop MariaDB, move the directory to $wanted, and set datadir = $wanted."
! mountpoint -q $default || fail "$default is a mount point. Mount that file system at $wanted instead."
! pgrep -x mariadbd >/dev/null || fail "mariadbd is running with the data directory $default. Stop it first."

install -d -m 0755 -o mysql -g mysql $wanted
# This creates only the system tables that are missing, as it does at every upgrade of the package.
said=$(mariadb-install-db --no-defaults --datadir=$wanted --user=mysql --skip-test-db 2>&1) || fail "$said"
sync -f $wanted
setting=/etc/mysql/mariadb.conf.d/99-hpcha-datadir.cnf
printf '# Written by hpcha-tui.\n[mysqld]\ndatadir = %s\n' $wanted >$setting.new
chmod 0644 $setting.new
sync $setting.new
mv $setting.new $setting
# While this directory exists, the package's scripts take it for the one in use.
mv -T $default "$default.unused-$(date -u +%Y%m%dT%H%M%SZ)"
sync -f /etc/mysql /var/lib
