#!/bin/sh
# Takes a piece of a file from stdin, as base64. With the last piece the file is proven by its digest and takes its place.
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
  echo "$1 arrived damaged: run the same again" >&2
  exit 1
fi
chmod "$4" "$part"
sync "$part"
mv -fT "$part" "$1"
