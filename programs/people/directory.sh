#!/bin/sh
# Installs the settings in SOURCE for SSSD and PAM, and checks that the directory has the groups. Without groups, it
# removes those settings. SSSD changes the mode of its own file in some versions, so only the contents are compared.
# usage: check|apply SOURCE [GROUP...]
set -eu
mode=$1 source=$2
shift 2
conf=/etc/sssd/sssd.conf
ca=/etc/sssd/hpcha-ca.pem
profile=/usr/share/pam-configs/hpcha-directory
pending=$source/pending
export DEBIAN_FRONTEND=noninteractive
fail() { echo "$*" >&2; exit 1; }
is_ours() { grep -qs '^# Written by hpcha-tui' "$conf"; }

if [ $# = 0 ]; then
  [ -e "$source" ] || exit 0
  [ "$mode" = apply ] || exit 1
  # The restriction to the allowed groups goes last.
  if is_ours; then
    systemctl disable --now --quiet sssd.service
    rm -f /var/lib/sss/db/*_hpcha.ldb /var/lib/sss/db/config.ldb /var/lib/sss/mc/* "$ca" "$conf"
  fi
  [ ! -e "$profile" ] || pam-auth-update --package --remove "${profile##*/}"
  rm -rf "$profile" "$source"
  exit
fi

is_restricted() { grep -qF "$(grep -o 'user ingroup .*' "$source/pam-profile")" /etc/pam.d/common-account; }
is_installed() { cmp -s "$source/sssd.conf" "$conf" && cmp -s "$source/ca.pem" "$ca" && cmp -s "$source/pam-profile" "$profile"; }
# This also teaches SSSD the SID of an Active Directory domain. Until then it cannot resolve a UID, as slurmd must.
has_groups() { getent --service=sss group "$@" >/dev/null; }

if [ "$mode" = check ]; then
  [ ! -e "$pending" ] && is_installed && is_restricted && systemctl is-enabled --quiet sssd.service &&
    systemctl is-active --quiet sssd.service && has_groups "$@"
  exit
fi

if [ -s "$conf" ] && ! is_ours; then
  fail "$conf belongs to the site. Move it away, or delete the section \"directory\" from the configuration."
fi
mkdir -p /run/sshd
/usr/sbin/sshd -T -C user=root,host=localhost,addr=127.0.0.1 | grep -qix 'usepam yes' ||
  fail 'sshd would admit every user of the directory. Set UsePAM yes in sshd_config.'
touch "$pending"
install -m 0644 "$source/pam-profile" "$profile"
pam-auth-update --package --enable "${profile##*/}"
if ! is_restricted || ! grep -q pam_sss.so /etc/pam.d/common-account; then
  fail '/etc/pam.d/common-* were edited by hand, so the groups cannot be restricted. Run pam-auth-update --force.'
fi
install -m 0644 "$source/ca.pem" "$ca"
install -m 0600 "$source/sssd.conf" "$conf.new"
sync "$conf.new"
mv "$conf.new" "$conf"
systemctl enable --quiet sssd.service
systemctl reset-failed 'sssd*'
systemctl restart sssd.service
for group; do
  # The sockets of the responders start after the service.
  until has_groups "$group" || [ "$((tries = ${tries:-0} + 1))" -gt 20 ]; do sleep 1; done
  has_groups "$group" && continue
  journalctl --quiet --output=cat --priority=warning --lines=3 --since=-1min --unit=sssd.service >&2
  fail "SSSD cannot find the group $group. Check its name, the servers, their CA and the bind account. See /var/log/sssd/sssd_hpcha.log."
done
rm "$pending"
