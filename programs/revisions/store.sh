# Stores revisions from stdin, three lines each. A name without an epoch is the new revision. Its first line and its
# epoch come from the record of the cluster lock, so that a plan contains no names and no times.
# usage: check|apply DIRECTORY LOCK-RECORD NAME...
set -eu
umask 077
mode=$1 directory=$2 lock=$3
shift 3
full_name() {
  case $1 in
  *-*) echo "$1" ;;
  *) echo "$1-$(sed -n '1s/.*"epoch":\([0-9]*\).*/\1/p' "$lock")" ;;
  esac
}
if [ "$mode" = check ]; then
  for name; do [ -e "$directory/$(full_name "$name")" ]; done
  exit
fi
mkdir -p "$directory"
cd "$directory"
trap 'rm -f .part.*' EXIT
split -d -a 6 -l 3 - .part.
index=0
for name; do
  part=$(printf '.part.%06d' "$index")
  index=$((index + 1))
  if [ "$name" = "${name%-*}" ]; then
    { head -n 1 "$lock" && cat "$part"; } >.part.new
    part=.part.new
  fi
  [ "$(wc -l <"$part")" = 3 ]
  sync "$part"
  mv "$part" "$(full_name "$name")"
done
sync .
