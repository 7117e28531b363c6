# Fails if keepalived would reject the keepalived.conf on stdin. It changes nothing.
# usage: INSTALLED-FILE
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cat >"$work/new"
command -v keepalived >/dev/null || { echo "keepalived is not installed yet"; exit 0; }
if cmp -s "$work/new" "$1"; then exit 0; fi
# keepalived rejects a script that does not exist, and ours may have yet to be written.
sed -E 's#"/[^" ]*/vrrp-(check|notify)#"/bin/true#' "$work/new" >"$work/keepalived.conf"
keepalived --config-test --use-file "$work/keepalived.conf"
