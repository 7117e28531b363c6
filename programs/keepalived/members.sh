# Records the IDs of the controllers at the given addresses as members. Every other ID that this host or one of them has
# ever recorded is retired. The result does not depend on which of them have already run this.
# usage: check|record FILE PORT ADDRESS...
set -eu
export LC_ALL=C
verb=$1 file=$2 port=$3
shift 3
[ "$verb" = record ] || [ -e "$file" ] || exit 1
lists=$(cat "$file")
for address; do
  list=$(timeout 10 bash -c 'cat <"/dev/tcp/$1/$2"' hpcha-peer "$address" "$port") || list=
  if ! printf '%s\n' "$list" | grep -q '^self '; then
    echo "$address did not report its ID on TCP port $port. Check the firewall, and hpcha-witness.socket there." >&2
    exit 1
  fi
  lists=$(printf '%s\n%s' "$lists" "$list")
done
wanted=$(
  grep -E '^(version|self) ' "$file"
  printf '%s\n' "$lists" | grep -xE '(self|member|retired) [0-9a-f-]{36}' |
    awk '{ known[$2] } $1 == "self" { current[$2] } END { for (id in known) print (id in current ? "member" : "retired"), id }' |
    sort
)
[ "$verb" = record ] || { [ "$wanted" = "$(cat "$file")" ]; exit; }
umask 022
printf '%s\n' "$wanted" >"$file.new"
sync "$file.new"
mv "$file.new" "$file"
sync "${file%/*}"
