# Creates the directories of browser apps on a file system of the site, whose server may map root to another user.
# usage: check|create APPS TEMPLATES NODES
set -eu
mode=$1 apps=$2 templates=$3 nodes=$4
if [ -d "$apps" ] && [ -k "$templates" ] && [ -d "$nodes" ]; then exit 0; fi
[ "$mode" = create ]
umask 022
mkdir -p "$apps" "$templates" "$nodes"
# root on each compute node writes here, and many sites squash root only on the nodes.
[ "$(stat -c %u "$nodes")" != 0 ] || chown nobody: "$nodes"
chmod 1777 "$templates"
