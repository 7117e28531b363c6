# Makes a backup. A part that cannot be saved is listed in the file PROBLEMS, and everything else is saved.
# It needs bash.
# shellcheck shell=bash
client=(mariadb --default-character-set=utf8mb4 --max-allowed-packet=1G --connect-timeout=60)

sql() { "${client[@]}" --batch --raw --skip-column-names -e "$1"; }

sql_string() {
  local escaped=${1//\\/\\\\}
  printf "'%s'" "${escaped//\'/\'\'}"
}

# A slash is written as MariaDB writes it in file names.
dump_file() { printf '%s/%s.sql.gz' "$1" "${2//\//@002f}"; }

# MariaDB lists every directory in its data directory as a database, such as lost+found. It adds this prefix to a name
# that it would not have chosen, and cannot create a database with such a name.
stray_prefix='#mysql50#'

contents() { decide databases "$1" | paste -s -d ' '; }

backup_names() { find "$path" -maxdepth 1 -regextype egrep -regex '.*/[0-9]{8}T[0-9]{6}Z' -printf '%f\n' | sort; }

free_mib() { echo $(($(df -B1 --output=avail "$1" | tail -n 1) >> 20)); }

# A server that is alone, is receiving a state transfer or has stalled may have old data.
require_synced() {
  state=$(sql "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'wsrep_local_state_comment'")
  [ "$state" = Synced ] || fail "the database on this controller is ${state:-not a Galera node}, not Synced"
  sql 'SET wsrep_sync_wait = 1; SELECT 1' >/dev/null ||
    fail "the database on this controller does not catch up with the others. Run: hpcha-tui status"
}

# A full disk would stop the services. $1 is the number of times that the data must fit.
require_space() {
  need=$(sql "SELECT CAST(COALESCE(SUM(DATA_LENGTH), 0) AS UNSIGNED) FROM information_schema.TABLES")
  need=$(((need * $1 >> 20) + 256))
  free=$(free_mib "$path")
  [ "$free" -gt "$need" ] || fail "$path has $free MiB free, but $need MiB are needed"
}

empty_work() {
  rm -rf "$work"
  mkdir "$work"
}

begin() {
  require_synced
  require_space "$1"
  empty_work
}

problem() { echo "$*" | tee -a "$work/PROBLEMS"; }

tables_where() { sql "SELECT TABLE_NAME FROM information_schema.TABLES WHERE TABLE_SCHEMA = $(sql_string "$1") AND $2"; }

# One database as it was at one moment, while clients go on writing.
dump() {
  local options=() schema file invalid
  schema=$(sql_string "$1") file=$(dump_file "$work" "$1")
  versioned=$(tables_where "$1" "TABLE_TYPE = 'SYSTEM VERSIONED'")
  if [ -n "$versioned" ]; then
    case $(mariadb-dump --help) in
      *--dump-history*) options+=(--dump-history) ;;
      *) echo "$1: this mariadb-dump omits the history of versioned tables" ;;
    esac
  fi
  other_engines=$(tables_where "$1" "ENGINE <> 'InnoDB'" | paste -s -d ' ')
  [ -z "$other_engines" ] || echo "$1: these tables are not InnoDB, so they are neither replicated nor dumped consistently: $other_engines"
  # An invalid view has no columns, and would stop the dump. --force would also skip the rows of a damaged table.
  invalid=$(tables_where "$1" "TABLE_TYPE = 'VIEW' AND BINARY TABLE_NAME NOT IN
    (SELECT DISTINCT BINARY TABLE_NAME FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = $schema)")
  while IFS= read -r view; do
    [ -n "$view" ] || continue
    options+=("--ignore-table=$1.$view")
    problem "skipped: the view $1.$view is invalid; repair or drop it"
    sql "SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME, ': ', VIEW_DEFINITION) FROM information_schema.VIEWS
      WHERE TABLE_SCHEMA = $schema AND TABLE_NAME = $(sql_string "$view")" >>"$work/invalid-views.txt"
  done <<<"$invalid"
  # From 11.8 on a table would be one transaction, and Galera accepts none above 2 GiB.
  mariadb-dump --default-character-set=utf8mb4 --max-allowed-packet=1G --skip-no-autocommit "${options[@]}" \
    --single-transaction --quick --routines --events --triggers --hex-blob --skip-add-locks --skip-disable-keys \
    --add-drop-database --databases -- "$1" | gzip -1 --rsyncable >"$file"
  [[ $(gzip -dc "$file" | tail -n 1) == '-- Dump completed'* ]] || fail "the dump ended early"
}

dump_accounts() { mariadb-dump --default-character-set=utf8mb4 --system=users --insert-ignore >"$work/accounts.sql"; }

# Kills a command that has read nothing for a minute, as on a hung mount. A long queue may take any time.
while_reading() {
  local pid previous='' current idle=0
  # A process that cannot be killed must not keep the lock of the backups.
  "$@" 9>&- &
  pid=$!
  while current=$(grep -s '^sysc' "/proc/$pid/io"); do
    if [ "$current" = "$previous" ]; then idle=$((idle + 1)); else idle=0 previous=$current; fi
    if [ "$idle" -ge 300 ]; then
      kill -KILL "$pid"
      fail "$1 made no progress for 60 s"
    fi
    sleep 0.2
  done
  wait "$pid"
}

# tar exits with 1 if a file changed while it was read.
pack() { while_reading tar --warning=none -czf "$@" || [ $? -eq 1 ]; }

pack_slurm_state() {
  if [ ${#export_state[@]} -eq 0 ]; then
    pack "$work/slurm-state.tar.gz" -C / "$slurm_state"
  else
    # The last saved generation, under the path at which a restore expects a state.
    trap 'rm -rf "$work/slurm"' EXIT
    while_reading "${export_state[@]}" "$work/slurm/$slurm_state"
    pack "$work/slurm-state.tar.gz" -C "$work/slurm" "$slurm_state"
  fi
}

# usage: save_part DESCRIPTION FILE COMMAND...
save_part() {
  # A part can consist of smaller parts, which run in a subshell.
  local errors=$work/.errors.$BASHPID
  attempt "${@:3}" 2>"$errors"
  if [ "$status" != 0 ]; then
    rm -f "$2"
    problem "missing: $1: $(tail -n 2 "$errors" | paste -s -d ' ')"
  fi
  rm "$errors"
}

report_if_it_has_tables() {
  local tables
  tables=$(tables_where "$1" TRUE)
  [ -z "$tables" ] ||
    problem "skipped: the directory ${1#"$stray_prefix"} has tables but is not a database; move it out of MariaDB's data directory"
}

dump_databases() {
  local all
  all=$(sql "SELECT SCHEMA_NAME FROM information_schema.SCHEMATA WHERE SCHEMA_NAME NOT LIKE 'hpcha\\_%'
    AND SCHEMA_NAME NOT IN ('mysql', 'information_schema', 'performance_schema', 'sys') ORDER BY 1")
  while IFS= read -r -u 3 database; do
    case $database in
      '') ;;
      "$stray_prefix"*) report_if_it_has_tables "$database" ;;
      *) save_part "the database $database" "$(dump_file "$work" "$database")" dump "$database" ;;
    esac
  done 3<<<"$all"
  decide require-databases "$work"
  save_part 'the database accounts' "$work/accounts.sql" dump_accounts
}

pack_settings() { pack "$1" --ignore-failed-read -C / "${settings[@]}"; }

# The plain archive stays in a pipe, because the backups may be on another host's disk.
pack_encrypted_settings() { pack_settings - | cipher -e "$dump_password" >"$1"; }

# Adds everything other than the databases. usage: finish_backup WITH-SLURM-STATE ENCRYPTED
finish_backup() {
  if [ "$2" = true ]; then
    save_part 'the settings' "$work/$encrypted_settings" pack_encrypted_settings "$work/$encrypted_settings"
  else
    save_part 'the settings' "$work/$plain_settings" pack_settings "$work/$plain_settings"
  fi
  if [ "$1" = true ]; then save_part "Slurm's state" "$work/slurm-state.tar.gz" pack_slurm_state; fi
  sums=$(cd "$work" && find . -maxdepth 1 -type f ! -name "$encrypted_settings" -printf '%P\0' | sort -z | xargs -0 sha256sum --)
  echo "$sums" >"$work/SHA256SUMS"
  sync -f "$work"
}

# $1 names a backup that is about to be restored. The databases that it would replace must then be saved.
take() {
  local new encrypts=true
  new=$path/$(now)
  if [ ! -s "$dump_password" ]; then
    encrypts=false
    echo "the secrets in this dump are not encrypted, because $dump_password is missing. Run: hpcha-tui setup"
  fi
  begin 1
  dump_databases
  if [ "$encrypts" = true ]; then save_part 'the encryption of the older dumps' "$dump_password.new" encrypt_kept_dumps; fi
  finish_backup "$host_has_slurm_state" "$encrypts"
  mv -T "$work" "$new"
  decide prune "$path" "$index" "$keep" "${new##*/}" "$@"
  if [ -e "$new/PROBLEMS" ]; then record dump content 1; else record dump content 0; fi
  echo "$new: $(du -sh "$new" | cut -f1), databases: $(contents "$new")"
  [ $# -eq 0 ] || decide require-rollback "$new"
}

dump_databases_if_possible() {
  require_synced
  require_space 1
  dump_databases
}

# Makes the backup that goes into a snapshot. It is not one of those that are kept.
# The databases are only one part here, because users' files must also be saved while Galera is down.
hand_out() {
  empty_work
  save_part 'all databases' "$work/accounts.sql" dump_databases_if_possible
  # restic encrypts the snapshot, and can change its password without rewriting it.
  finish_backup "$cluster_has_slurm" false
  rm -rf "$path/cluster"
  mv "$work" "$path/cluster"
}

report_problems() {
  newest=$path/$(backup_names | tail -n 1)
  [ ! -e "$newest/PROBLEMS" ] || fail "$newest has everything except this:"$'\n'"$(cat "$newest/PROBLEMS")"
}
