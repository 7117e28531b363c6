# Fails if the slurm.conf on stdin would make slurmctld kill jobs when it restarts (read_config.c, _sync_jobs_to_conf;
# docs/configure/slurm.md#changes-that-would-kill-jobs).
# usage: BIN SLURM-CONF [DRAINED-NODES]
# Jobs on DRAINED-NODES do not count, because the caller waits for them.
set -euf
export LC_ALL=C
bin=$1 conf=$2 drained=${3:-}
[ -e "$conf" ] || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
fail() { echo "$* No Slurm file was changed." >&2; exit 1; }
first_of() { head -n 10 "$1" | paste -sd , | sed 's/,/, /g'; }

# Prints the settings of the file on stdin and of the files that it includes.
settings() {
  # grep also adds the final newline, without which `read` would drop the last line.
  sed -E 's/(^|[^\\])#.*/\1/; s/\r$//' | grep '[^[:space:]]' | while read -r key rest; do
    case $key:$rest in
      [Ii]nclude:/*) [ ! -f "$rest" ] || settings <"$rest" ;;
      [Ii]nclude:*) [ ! -f "${conf%/*}/$rest" ] || settings <"${conf%/*}/$rest" ;;
      *) printf '%s %s\n' "$key" "$rest" ;;
    esac
  done
}
values_of() { sed -nE "s/^$1=\"?([^[:space:]\"]+).*/\\1/Ip" "$2" | sort -u; }

# The two consumable-resource plugins read each other's state, and switch/none is the default.
plugin_of() { values_of "$1" "$2" | sed 's/cons_res/cons_tres/; /^switch\/none$/d'; }
is_same_plugin() { [ "$(plugin_of "$1" old)" = "$(plugin_of "$1" new)" ]; }

# Prints "HOSTLIST cores=N" for each line that defines nodes, and "HOSTLIST gpus=N" if they have GPUs.
resources_of() {
  awk 'tolower($1) ~ /^nodename=/ {
    split("", node)
    for (key in defaults) node[key] = defaults[key]
    for (i = 1; i <= NF; i++) {
      key = tolower(substr($i, 1, index($i, "=") - 1))
      node[key == "socketsperboard" ? "sockets" : key] = substr($i, index($i, "=") + 1)
    }
    if (toupper(node["nodename"]) == "DEFAULT") { for (key in node) defaults[key] = node[key]; next }
    if ("sockets" in node) cores = node["sockets"] * count("boards") * count("corespersocket")
    else cores = ("cpus" in node) ? int(node["cpus"] / count("threadspercore")) : count("corespersocket")
    print node["nodename"], "cores=" cores
    gpus = 0
    for (i = split(node["gres"], gres, ","); i > 0; i--)
      if (gres[i] ~ /^gpu(:|$)/) gpus += match(gres[i], /:[0-9]+$/) ? substr(gres[i], RSTART + 1) : 1
    if (gpus > 0) print node["nodename"], "gpus=" gpus
  }
  function count(key) { return key in node ? node[key] : 1 }' "$1" | sort -u
}

# Turns lines of "HOSTLIST WORD" into one line for each host.
for_each_host() {
  while read -r hosts word; do
    case $hosts in
      *[[,]*) names=$(SLURM_CONF=$conf "${bin}scontrol" show hostnames "$hosts") ;;
      *) names=$hosts ;;
    esac
    for name in $names; do echo "$name${word:+ $word}"; done
  done >unsorted
  sort -u unsorted
}

settings >new
settings <"$conf" >old
if cmp -s old new; then exit 0; fi
values_of PartitionName new >partitions
{
  # The default of SelectType depends on the version of Slurm, so only an explicit value can be compared.
  [ -z "$(values_of SelectType old)" ] || is_same_plugin SelectType || echo SelectType
  is_same_plugin SwitchType || echo SwitchType
} >plugins

if ! timeout 20 "${bin}squeue" --noheader --all --format='%T %P %N' >queue; then
  values_of PartitionName old | comm -23 - partitions >dropped
  [ ! -s dropped ] ||
    fail "Slurm does not respond, and it would kill any jobs in these partitions: $(first_of dropped). Keep them in slurm.partitions until Slurm runs."
  [ ! -s plugins ] || fail "Slurm does not respond, and a new $(first_of plugins) would delete its queue. Keep the old value until Slurm runs."
  exit 0
fi
if [ -n "$drained" ]; then
  timeout 20 "${bin}squeue" --noheader --all --format='%T %P %N' --nodelist="$drained" >awaited
  grep -vxFf awaited queue >others || [ $? -eq 1 ]
  mv others queue
fi
[ -s queue ] || exit 0
[ ! -s plugins ] || fail "A new $(first_of plugins) would delete all jobs. Change it when the queue is empty."

cut -d ' ' -f 2 queue | tr , '\n' | sort -u | comm -23 - partitions >dropped
[ ! -s dropped ] ||
  fail "Slurm would kill the jobs in these partitions, which the configuration lacks: $(first_of dropped). Add them to slurm.partitions, or move their jobs with scontrol update JobId=ID Partition=NAME."

awk '$1 == "RUNNING" || $1 == "SUSPENDED" {print $3}' queue | sort -u >running
[ -s running ] || exit 0
old_spool=$(values_of SlurmdSpoolDir old)
[ -z "$old_spool" ] || [ "$old_spool" = "$(values_of SlurmdSpoolDir new)" ] ||
  fail "With a new SlurmdSpoolDir, slurmd would lose the running jobs. Drain the nodes, and wait for the jobs."

resources_of old >old-lines
resources_of new >new-lines
comm -23 old-lines new-lines | for_each_host >old-nodes
comm -13 old-lines new-lines | for_each_host >new-nodes
comm -23 old-nodes new-nodes | cut -d ' ' -f 1 | sort -u >changed
[ -s changed ] || exit 0
for_each_host <running | comm -12 - changed >dropped
[ ! -s dropped ] ||
  fail "Slurm would kill the jobs on these nodes, because the nodes are removed or get another number of cores or GPUs: $(first_of dropped). Drain them, and wait for the jobs."
