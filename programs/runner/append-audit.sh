# Appends stdin to the audit log. Exits with 75 if another entry was appended in the meantime.
# usage: HASH-OF-THE-LAST-ENTRY
set -e
umask 027
mkdir -p /var/log/hpcha
exec 9>>/var/log/hpcha/.audit.lock
flock -w 5 9
last=$(@tailScript@ | sed -n 's/.*"hash":"\([0-9a-f]*\)"}$/\1/p')
[ "${last:-genesis}" = "$1" ] || exit 75
[ -z "$(tail -c 1 @auditFile@ 2>/dev/null)" ] || echo >> @auditFile@
if [ -e @auditFile@ ] && [ "$(stat -c %s @auditFile@)" -gt 400000 ]; then
  if [ -e @auditFile@.1 ]; then
    mv --backup=numbered @auditFile@.1 "@auditFile@.until-$(date -u -r @auditFile@.1 +%Y%m%dT%H%M%SZ)"
  fi
  mv @auditFile@ @auditFile@.1
fi
cat >> @auditFile@
chmod 0640 @auditFile@
sync @auditFile@
