# Decides whether `setup` has configured a packaged service on this host. If not, the service is the site's own.
# usage: check|record NAME EVIDENCE...           Records that the service is ours, before its evidence is removed.
#        run NAME EVIDENCE... -- COMMAND...      Runs the command only if the service is ours.
#
# `run` also accepts the evidence itself, because a dry run has recorded nothing.
set -eu
mode=$1 record=/var/lib/hpcha/uninstalled/$2
shift 2
IFS=''
has_evidence=false
while [ $# -gt 0 ] && [ "$1" != -- ]; do
  # shellcheck disable=SC2086 # The pattern is meant to be expanded.
  if grep -qs 'Written by hpcha-tui' $1; then has_evidence=true; fi
  shift
done

if [ "$mode" = run ]; then
  [ -e "$record" ] || $has_evidence || exit 0
  shift
  exec "$@"
fi
if [ -e "$record" ] || ! $has_evidence; then exit 0; fi
[ "$mode" = record ] || exit 1
mkdir -p "${record%/*}"
: >"$record"
sync -f "$record"
