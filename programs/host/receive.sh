#!/bin/sh
# Reads one base64 chunk of a file from stdin. After the last chunk, verifies the digest and renames the file into
# place.
# usage: PATH SHA256 OFFSET MODE|more
set -e
part=$1.$2.part
umask 022
[ -d "${1%/*}/" ] || mkdir -p "${1%/*}"
umask 077
if [ "$3" = 0 ]; then base64 -d >"$part"; else base64 -d >>"$part"; fi
[ "$4" != more ] || exit 0
if [ "$(sha256sum <"$part")" != "$2  -" ]; then
  rm -f "$part"
  echo "$1 has a wrong checksum after the upload. Run the command again." >&2
  exit 1
fi
chmod "$4" "$part"
sync "$part"
mv -fT "$part" "$1"
