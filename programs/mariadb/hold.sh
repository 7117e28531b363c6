# Runs a command that stops the server, and marks that stop as the automatic recovery's own. Every start removes the
# mark, also one that races with the command, so the mark is written again afterwards.
# usage: HELD_FILE COMMAND...
set -u
held=$1
shift
: >"$held" || exit
"$@"
result=$?
: >"$held" || exit
exit $result
