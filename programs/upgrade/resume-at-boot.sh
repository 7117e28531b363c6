# Lets a node whose slurmd is stopped take jobs again as soon as it registers, if it was drained for REASON. A drained
# node would get jobs immediately when it is resumed, but one that was down must respond first.
# usage: BIN NODE REASON
set -eu
reason=$("${1}sinfo" --noheader --all --nodes="$2" --format=%E)
printf '%s\n' "$reason" | grep -qxF "$3" || exit 0
"${1}scontrol" update NodeName="$2" State=DOWN Reason="$3"
"${1}scontrol" update NodeName="$2" State=RESUME
