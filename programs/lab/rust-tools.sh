# Makes uutils and sudo-rs the default tools of a base image. Like Ubuntu 26.04, it keeps GNU's cp, mv and rm, and
# offers the original sudo as sudo.ws.
set -eu
replace() {
  dpkg-divert --quiet --no-rename --divert "$1$3" --add "$1"
  cp -p "$1" "$1$3"
  cp -sf "$2" "$1"
}
replace /usr/bin/sudo /usr/bin/sudo-rs .ws
replace /usr/sbin/visudo "$(command -v visudo-rs)" .ws
for path in $(dpkg -L coreutils | grep -E '^/usr/s?bin/' | grep -vE '/(cp|mv|rm)$'); do
  new=/usr/lib/cargo/bin/coreutils/${path##*/}
  [ ! -e "$new" ] || replace "$path" "$new" .gnu
done
