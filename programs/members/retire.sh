# Stops units and keeps them from starting at boot, including units that maintenance has masked. No data is touched.
# usage: check|retire PATTERN...
set -euf
verb=$1
shift
for pattern; do
  [ "$verb" = retire ] || [ -z "$(find /etc/systemd/system -path "*.wants/$pattern")$(systemctl list-units --no-legend --state=active,activating "$pattern")" ] || exit 1
  [ "$verb" = retire ] || continue
  find /etc/systemd/system -path "*.wants/$pattern" -delete
  for unit in $(systemctl list-units --plain --no-legend --state=active,activating "$pattern" | cut -d' ' -f1); do systemctl stop "$unit"; done
done
[ "$verb" = check ] || systemctl daemon-reload
