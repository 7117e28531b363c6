# The load of a chaos campaign on one machine. Runs under bash, for $EPOCHREALTIME.
# shellcheck shell=bash
# The functions of chaos-data.sh are sent in front of it.
# usage: PREFIX DIRECTORY JOB-LOG USER OWN-SLURMCTLD KIND...
# Prints one line per operation: KIND KEY START END EXIT-CODE OUTPUT.
prefix=$1 directory=$2 job_log=$3 user=$4 own_slurmctld=$5; shift 5

as_user() { USER=$user setpriv --reuid "$user" --regid "$user" --clear-groups "$@"; }

# The time limit frees the CPU of a job whose end Slurm had not saved before a failover.
submit() {
  as_user timeout -k 1 15 sbatch --parsable --no-requeue --job-name "$1" --mem 16 --time 2 $2 \
    --chdir / --output /dev/null --wrap "echo $1 \$SLURM_JOB_ID \$(date +%s%3N) >> $job_log; sync $job_log"
}

# Unsynced files go into a directory for each minute, so that the recent ones can be listed.
minute=60
write_unsynced() {
  unsynced_content "$1" |
    as_user timeout -k 1 15 sh -c 'mkdir -p "$1" && cat > "$1/$2"' sh "$directory/unsynced/$((EPOCHSECONDS / minute))" "$1"
}

# Like tar, this takes each size from the listing. It prints NAME=BYTES, not counting zeros, for each log and for the
# first incomplete files. A longer line could be interleaved with those of the other loops.
read_back() {
  now=$((EPOCHSECONDS / minute))
  as_user timeout -k 1 15 perl -e '
    chdir shift or exit 1;
    for my $directory (grep { -d } @ARGV) {
      opendir my $listing, $directory or exit 1;
      for my $name (readdir $listing) {
        -f "$directory/$name" or next;
        my $size = -s _;
        open my $file, "<", "$directory/$name" or exit 1;
        defined read $file, my $content, $size or exit 1;
        my $bytes = $content =~ tr/\0//c;
        print "$name=$bytes " if $name =~ /^log-/ or $bytes < 50000 and $shown++ < 30;
      }
    }' "$directory/unsynced" . $((now - 2)) $((now - 1)) $now
}

operation() {
  case $1 in
    row) timeout -k 1 10 mariadb --skip-ssl -e "INSERT INTO hpcha_chaos.written VALUES ('$2')" ;;
    file) echo "$2" | as_user timeout -k 1 15 sh -c 'cat > "$1/$2" && sync "$1/$2" "$1"' sh "$directory" "$2" ;;
    unsynced-file) write_unsynced "$2" ;;
    append) printf '%-99s\n' "$2" | as_user timeout -k 1 15 sh -c 'cat >> "$1"' sh "$directory/unsynced/log-$HOSTNAME" ;;
    read-back) read_back ;;
    redis-key) [ "$(ask_redis "SADD hpcha-chaos $2")" = 1 ] ;;
    held-job) submit "$2" --hold ;;
    short-job) submit "$2" ;;
    # A standby refuses this query, and a native backup slurmctld answers it with an error.
    active-probe) SLURM_CONF=/run/hpcha-chaos-slurm.conf as_user timeout -k 1 3 scontrol show partition > /dev/null ;;
  esac
}

repeat() {
  count=0
  while :; do
    count=$((count + 1))
    key=$prefix-$1-$count
    start=$EPOCHREALTIME
    output=$(operation "$1" "$key" 2> /dev/null)
    code=$?
    echo "$1 $key $start $EPOCHREALTIME $code $output" || exit
    sleep "$2"
  done
}

{
  printf 'SlurmctldHost=%s\nMessageTimeout=2\n' "$own_slurmctld"
  grep -viE '^[[:space:]]*(SlurmctldHost|SlurmctldAddr|MessageTimeout)=' /etc/slurm/slurm.conf
} > /run/hpcha-chaos-slurm.conf || exit
for kind in "$@"; do
  case $kind in
    active-probe) repeat "$kind" 1 & ;;
    row) repeat "$kind" 2 & ;;
    read-back) repeat "$kind" 8 & ;;
    short-job | unsynced-file) repeat "$kind" 6 & ;;
    *) repeat "$kind" 3 & ;;
  esac
done
echo started
wait
