# Lists this node's commands and container images for the app forms. Identical nodes share one list, named by its hash,
# and the file HOST@HASH assigns it to a node.
# usage: check|write DIRECTORY HOST IMAGES
set -eu
cd "$2"
list=$({
  find /usr/local/bin/ /usr/bin/ /bin/ -maxdepth 1 ! -type d -printf '%f\n'
  [ ! -d "$4" ] || find "$4/" -maxdepth 3 -name '*.sif' -perm -o=r
} | LC_ALL=C sort -u)
hash=$(printf %s "$list" | sha256sum | cut -c1-16)
[ ! -e "$3@$hash" ] || exit 0
[ "$1" = write ] || exit 1
umask 022
if [ ! -e "$hash" ]; then
  printf '%s\n' "$list" >".$3"
  mv ".$3" "$hash"
fi
rm -f -- "$3"@*
: >"$3@$hash"
