# Writes all files from stdin, or none. usage: NONCE [PATH MODE OWNER GROUP SIZE]...
nonce=$1; shift
beside() { run=$1; shift; n=$(($# / 5)); i=0
  while [ $i -lt $n ]; do i=$((i + 1)); set -- "$@" "${1%/*}/.hpcha.$nonce.$i"; shift 5; done; $run -- "$@"; }
folders() { run=$1; shift; n=$(($# / 5)); i=0
  while [ $i -lt $n ]; do i=$((i + 1)); set -- "$@" "${1%/*}/"; shift 5; done; $run -- "$@"; }
take() { i=0
  while [ $# -gt 0 ]; do i=$((i + 1)); new=${1%/*}/.hpcha.$nonce.$i
    head -c "$5" > "$new" && chown -- "$3:$4" "$new" && chmod -- "$2" "$new" || return 1; shift 5; done
  read -r end; [ "$end" = "$nonce" ] || return @cutOff@; }
place() { i=0
  while [ $# -gt 0 ]; do i=$((i + 1)); mv -fT -- "${1%/*}/.hpcha.$nonce.$i" "$1" || return 1; shift 5; done; }
umask 022; folders 'mkdir -p' "$@" || exit 1
umask 077; set -C
trap 'beside "rm -f" "$@"' EXIT
take "$@" || exit $?
beside sync "$@" && place "$@" || exit 1
trap - EXIT
folders sync "$@"
