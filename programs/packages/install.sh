# Installs packages, after configuring any that an earlier attempt left half configured. Updating the package lists
# costs seconds per host, so it happens only if they are missing or a week old, or if apt cannot find or fetch a
# package. needrestart (Ubuntu) is disabled, because it would restart services outside the plan.

export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 APT_LISTCHANGES_FRONTEND=none LC_ALL=C.UTF-8
wait="-o DPkg::Lock::Timeout=300 $source"
keep='-o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold'
install() { apt-get $wait $keep $verb -y -q $recommends "$@" 2>&1; }
update() { apt-get $wait -o Acquire::Retries=2 update -q 2>&1; }
if [ -n "$(dpkg --audit 2>&1)" ] || [ -n "$(ls -A /var/lib/dpkg/updates 2>/dev/null)" ]; then
  # A package whose unpacking was interrupted (dpkg flag reinstreq) cannot be configured, and apt does not reinstall it.
  torn=$(dpkg-query -W -f '${db:Status-Eflag} ${binary:Package}\n' | sed -n 's/^reinstreq //p')
  n=0
  until dpkg --configure -a --force-confdef --force-confold; do
    n=$((n+1)); [ $n -lt 5 ] && [ -z "$torn" ] || break; sleep 2
  done
  [ -z "$torn" ] || apt-get $wait $keep install -y -q -f --no-install-recommends --reinstall $torn
  [ -z "$(dpkg --audit 2>&1)" ] || apt-get $wait $keep install -y -q -f
fi
fresh=$(find /var/lib/apt/lists -maxdepth 1 -name '*_Packages*' -mtime -7 2>/dev/null | head -n 1)
updated=no
if [ -z "$fresh" ]; then update || true; updated=yes; fi
log=$(mktemp /run/hpcha/apt.XXXXXX)
install "$@" > "$log"; code=$?
cat "$log"
if [ $code -ne 0 ] && [ $updated = no ] && grep -Eq 'Unable to locate|no installation candidate|Failed to fetch|Unable to fetch|unmet dependencies|was not found' "$log"; then
  update || true
  install "$@"; code=$?
fi
if [ $code -ne 0 ] && grep -Eq 'dpkg was interrupted|fix-broken|unmet dependencies' "$log"; then
  dpkg --configure -a --force-confdef --force-confold
  apt-get $wait $keep install -y -q -f && { install "$@"; code=$?; }
fi
rm -f "$log"
# A running old sshd cannot start sessions with the new version's files. A restart keeps the open sessions.
[ "$verb" = install ] || { systemctl daemon-reload; systemctl try-restart ssh.service; sync -f /var/lib/dpkg; }
exit $code

