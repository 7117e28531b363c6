# Submits a test job as root. If slurmctld rejects that, and USER is not empty, submits it as USER with OPTIONS
# (docs/operate/user-checks.md#test-jobs).
#   hold    submits a held job, and leaves it in the queue
#   accept  submits a held job, finds it in the queue and cancels it
#   run     runs a job on an idle node
# usage: BIN USER 'OPTION...' hold SBATCH-OPTION... | accept | run PARTITION HEALTH-REASON-PREFIX
set -f
export LC_ALL=C
bin=$1 user=$2 options=$3 verb=$4
shift 4
cd /tmp || exit 1

fail() { printf '%s\n' "$*" >&2; exit 1; }
skip() { echo "skipped the test job, because $*"; exit 0; }
output_matches() { printf '%s\n' "$output" | grep -qE "$1"; }

rejection='(submission failed|Unable to allocate resources): '
no_response='Unable to contact|Socket|Zero Bytes|Connection|Communication'
nodes_busy='Requested nodes are busy'
# These come from job_submit.lua, the accounting or the partition. Any other error may be a fault of the cluster.
policy='Unspecified error|Access/permission denied|Invalid (account|qos|user id|wckey)|accounting/QOS policy'
policy="$policy|[Tt]ime limit|group not permitted|No partition specified|Required partition not available"
advice='Name a user who may submit jobs in health.user, and the options that your site requires in health.job_options.'

# Sets `output`. The client is killed with this script, so that it cannot submit the job after a timeout.
# usage: submit sbatch|srun ARGUMENT...
submit() {
  program=$bin$1
  shift
  output=$(exec setpriv --pdeathsig KILL "$program" "$@" 2>&1) && return
  [ -n "$user" ] && output_matches "$rejection" && ! output_matches "$rejection($no_response|$nodes_busy)" || return 1
  group=$(id -g -- "$user") || fail "$output"
  # shellcheck disable=SC2086 # The options contain no spaces.
  output=$(exec setpriv --pdeathsig KILL --reuid="$user" --regid="$group" --init-groups --reset-env \
    "$program" $options "$@" 2>&1)
}

submit_held() { submit sbatch --parsable --hold --time=1 --output=/dev/null "$@" --wrap=true; }

# With health.user, the operator has stated that the job must be accepted.
is_refused_by_policy() { [ -z "$user" ] && output_matches "$rejection.*($policy)"; }

skip_or_fail() {
  is_refused_by_policy || fail "$output"
  skip "Slurm does not accept it from root: $(printf '%s\n' "$output" | tail -n 1). $advice"
}

# sinfo --states=idle would also list the nodes that are drained or reserved.
require_idle_node() {
  nodes=$("${bin}sinfo" --noheader --partition="$1" --format='%a|%T|%u|%N|%E') || exit 1
  [ -n "$nodes" ] || fail "Slurm has no partition $1."
  [ "${nodes%%|*}" = up ] || skip "the partition $1 is ${nodes%%|*}"
  states=$(printf '%s\n' "$nodes" | cut -d'|' -f2 | sort -u)
  if printf '%s\n' "$states" | grep -qx idle; then return; fi
  faulty=$(printf '%s\n' "$nodes" | awk -F'|' -v prefix="$2" '$2 ~ /^drain/ && ($3 == "slurm" || index($5, prefix) == 1) {print $4 ": " $5}')
  if [ -n "$faulty" ] && ! printf '%s\n' "$states" | grep -qE '^(allocated|mixed|completing|planned)'; then
    fail "No node of the partition $1 accepts jobs. $faulty"
  fi
  skip "no node is idle ($(printf '%s\n' "$states" | paste -sd ' '))"
}

case $verb in
hold)
  submit_held "$@" && exit
  ! is_refused_by_policy || fail "$output $advice"
  fail "$output"
  ;;
accept)
  submit_held --job-name=hpcha-takeover || skip_or_fail
  id=$(printf '%s\n' "$output" | sed -nE 's/^([0-9]+)(;.*)?$/\1/p')
  [ -n "$id" ] || fail "sbatch printed no job ID: $output"
  "${bin}squeue" --noheader --jobs="$id" --format=%i | grep -q . || fail "the new job $id is not in the queue"
  "${bin}scancel" "$id" || exit 1
  echo "test job $id was accepted and cancelled"
  ;;
run)
  require_idle_node "$1" "$2"
  if submit srun --partition="$1" --immediate=30 --time=1 --nodes=1 --ntasks=1 --job-name=hpcha-test hostname; then
    printf '%s\n' "$output"
    exit
  fi
  # Slurm may keep the idle nodes free for a larger job.
  if output_matches "$nodes_busy" && "${bin}squeue" --noheader --all --states=PENDING --format=%r | grep -qxE 'Resources|Priority'; then
    skip "other jobs wait for the idle nodes"
  fi
  skip_or_fail
  ;;
esac
