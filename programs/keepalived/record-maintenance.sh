# Installs the generator on stdin, with the operator and the reason of the maintenance flag, or deletes it.
# usage: write FILE RESTORED_MARKER
#        delete FILE
set -eu
file=$2
if [ "$1" = write ]; then
  mkdir -p "${file%/*}"
  # The services still run, so the next daemon reload must not take itself for a boot.
  : >"$3"
  # systemd ignores hidden files.
  new=${file%/*}/.${file##*/}
  cat >"$new"
  [ ! -e /run/hpcha/vrrp.maint.json ] || sed 's/^/# note: /' /run/hpcha/vrrp.maint.json >>"$new"
  chmod 755 "$new"
  sync "$new"
  mv "$new" "$file"
else
  rm "$file"
fi
sync -f "${file%/*}"
