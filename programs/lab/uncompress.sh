# Repacks the large packages of the repository in $1 without compression, and updates its index. Unpacking xz takes a
# quarter of an installation. A package is an ar archive of three members (deb(5)). ar needs even sizes, which tar's
# blocks guarantee.
set -eu
cd "$1"
member() {
  printf '%-16s%-12s%-6s%-6s%-8s%-10s`\n' "$1" 0 0 0 100644 "$(stat -c %s "$1")"
  cat "$1"
}
echo 2.0 >debian-binary
for deb in *.deb; do
  if [ "$(stat -c %s "$deb")" -gt 200000 ]; then
    dpkg-deb --ctrl-tarfile "$deb" >control.tar
    dpkg-deb --fsys-tarfile "$deb" >data.tar
    { echo '!<arch>' && member debian-binary && member control.tar && member data.tar; } >"$deb"
  fi
done
sha256sum ./*.deb >sums
stat -c '%s %n' ./*.deb >sizes
awk 'FILENAME == "sums" { sum[$2] = $1; next }
  FILENAME == "sizes" { size[$2] = $1; next }
  /^(Size|MD5sum|SHA1|SHA256|SHA512):/ { next }
  { print }
  /^Filename:/ { print "Size: " size[$2]; print "SHA256: " sum[$2] }' sums sizes Packages >Packages.new
mv Packages.new Packages
rm -f debian-binary control.tar data.tar sums sizes bundle.json
