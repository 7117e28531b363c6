# Makes the package FILEs in DIRECTORY a source of apt, and deletes all other packages there.
# usage: check|apply DIRECTORY FILE...
set -eu
export LC_ALL=C
mode=$1 directory=$2
shift 2
list=/etc/apt/sources.list.d/hpcha-local.list
source="deb [trusted=yes] file:$directory ./"

cd "$directory"
index=$(for file; do
  dpkg-deb --field "$file" || exit
  printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$file" "$(stat -c %s "$file")" "$(sha256sum <"$file" | cut -d' ' -f1)"
done)
[ "$index" = "$(cat Packages 2>/dev/null)" ] && grep -qsxF "$source" "$list" && exit 0
[ "$mode" = apply ] || exit 1

for file in *.deb; do
  case " $* " in *" $file "*) ;; *) rm "$file" ;; esac
done
umask 022
chmod 0755 .
printf '%s\n' "$index" >Packages.new
sync -f .
mv Packages.new Packages
printf '# Written by hpcha-tui from packages.local.\n%s\n' "$source" >"$list"
sync -f "$list"
# The other sources may be unreachable, and keep their lists.
apt-get -qq -o "Dir::Etc::SourceList=$list" -o Dir::Etc::SourceParts=/dev/null -o APT::Get::List-Cleanup=false update ||
  { rm Packages; exit 1; }
