# Restores the secrets and the revisions from a dump. A dump without settings leaves it to `setup` to generate them.
# usage: BACKUP-SCRIPT DUMP-DIRECTORY
set -eu
if ! ls "$2"/settings.tar.gz* >/dev/null 2>&1; then
  echo 'this dump lacks the settings, so the cluster gets new secrets and users must enrol their second factors again'
  exit 0
fi
# The script prints nothing unless it can print everything, and tar fails on empty input.
revisions=$("$1" settings "${2##*/}" | tar -tz | grep -x etc/hpcha/revisions/ || true)
"$1" settings "${2##*/}" | tar -xz -C / etc/hpcha/secrets ${revisions:+"$revisions"}
