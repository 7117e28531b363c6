# Creates the directories of browser apps on a file system of the site, whose server may map root to another user.
# usage: check|create APPS NODES
set -eu
mode=$1 apps=$2 nodes=$3
if [ -d "$apps" ] && [ -d "$nodes" ]; then exit 0; fi
[ "$mode" = create ]
umask 022
mkdir -p "$apps" "$nodes"
# root on each compute node writes here, and many sites squash root only on the nodes.
[ "$(stat -c %u "$nodes")" != 0 ] || chown nobody: "$nodes"
