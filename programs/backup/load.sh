# Loads a backup into the server that $client connects to. Restores and verifications both use these functions.
# It needs bash.
# shellcheck shell=bash
# In fragments, because an old dump may hold a whole table as one transaction.
load_options=("--init-command=SET wsrep_trx_fragment_unit = 'bytes', wsrep_trx_fragment_size = 16777216")

# Nothing is changed before every checksum has been compared.
require_undamaged() {
  [ -f "$path/$1/SHA256SUMS" ] || fail "there is no backup $1 in $path"
  (cd "$path/$1" && sha256sum --quiet --check SHA256SUMS >&2) || fail "the backup $1 is damaged"
}

# usage: check NAME [DATABASE]
check() {
  require_undamaged "$1"
  decide check-restore "$path/$1" "${2:-}"
}

# usage: dump_part tables|views|rest BACKUP-DIRECTORY DATABASE
dump_part() { gzip -dc "$(dump_file "$2" "$3")" | perl -e "$split_dump" "$1" "$3"; }

identifier() { echo "'\`', REPLACE($1, '\`', '\`\`'), '\`'"; }

# A foreign key in another database would follow its table to hpcha_old. If the table is dropped, it keeps the name.
drop_referenced_statements() {
  sql "SELECT DISTINCT CONCAT('SET foreign_key_checks = 0; DROP TABLE IF EXISTS ', $(identifier REFERENCED_TABLE_NAME), ';')
    FROM information_schema.REFERENTIAL_CONSTRAINTS
    WHERE BINARY UNIQUE_CONSTRAINT_SCHEMA = $1 AND BINARY CONSTRAINT_SCHEMA <> $1"
}

# The statements that replace the tables of a database with those of hpcha_new, in one RENAME.
swap_statements() {
  sql "SET group_concat_max_len = 16777216; USE information_schema;
    SELECT CONCAT('DROP TRIGGER ', $(identifier TRIGGER_NAME), ';') FROM TRIGGERS WHERE BINARY TRIGGER_SCHEMA = $1;
    SELECT CONCAT('DROP VIEW ', $(identifier TABLE_NAME), ';') FROM VIEWS WHERE TABLE_SCHEMA = $1;
    SELECT COALESCE(CONCAT('RENAME TABLE ', GROUP_CONCAT($(identifier TABLE_SCHEMA), '.', $(identifier TABLE_NAME), ' TO ',
      IF(TABLE_SCHEMA = 'hpcha_new', '', 'hpcha_old.'), $(identifier TABLE_NAME) ORDER BY TABLE_SCHEMA = 'hpcha_new'), ';'), '')
      FROM TABLES WHERE BINARY TABLE_SCHEMA IN ($1, 'hpcha_new') AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED');
    SELECT CONCAT('DROP ', ROUTINE_TYPE, ' IF EXISTS ', $(identifier ROUTINE_NAME), ';') FROM ROUTINES WHERE BINARY ROUTINE_SCHEMA = $1;
    SELECT CONCAT('DROP EVENT ', $(identifier EVENT_NAME), ';') FROM EVENTS WHERE BINARY EVENT_SCHEMA = $1"
}

drop_staging='SET foreign_key_checks = 0; DROP DATABASE IF EXISTS hpcha_new; DROP DATABASE IF EXISTS hpcha_old'

# The rows are loaded beside the current database, which stays unchanged until all of them are in.
load_tables() {
  sql "$drop_staging; CREATE DATABASE hpcha_new; CREATE DATABASE hpcha_old"
  bytes=$(gzip -dc "$(dump_file "$1" "$2")" | wc -c)
  need=$(((bytes >> 19) + 256))
  datadir=$(sql 'SELECT @@datadir')
  free=$(free_mib "$datadir")
  [ "$free" -gt "$need" ] || fail "$datadir has $free MiB free, but $need MiB are needed to load $2 beside the current data"
  loaded=$({ dump_part tables "$1" "$2" && echo 'SELECT 1;'; } | "${client[@]}" -N "${load_options[@]}" hpcha_new) &&
    [ "$loaded" = 1 ] || fail "$2 could not be loaded, and is unchanged"
}

# Runs every statement, and prints the errors.
errors_of() { { "${client[@]}" --force --comments "$@" 2>&1 >/dev/null || [ $? -eq 1 ]; } | sed -n '/^ERROR/p'; }

create_views() { dump_part views "$1" "$2" | errors_of "--database=$2"; }

# Prints the errors of the views. A lost ssh connection must not leave the database without its triggers and views.
replace_database() (
  trap '' HUP INT TERM
  schema=$(sql_string "$2")
  drop_referenced_statements "$schema" | "${client[@]}" "--database=$2"
  statements=$(swap_statements "$schema")
  { printf '%s\n' "$statements" && dump_part rest "$1" "$2"; } | "${client[@]}" --comments "--database=$2" >/dev/null
  create_views "$1" "$2"
)

# Leaves out the accounts that setup creates. Roles get root as their administrator, because mariadb-dump's own
# detour through a temporary role depends on the current user, which Galera's other nodes do not have.
create_accounts() {
  sed -E "s/WITH ADMIN mariadb_dump_import_role/WITH ADMIN root@localhost/
    /mariadb_dump_import_role|@current_role|^SET ROLE /d
    /(EXISTS|TO|FOR|ALTER USER) [\`']($own_accounts)[\`']@/d" "$1/accounts.sql" | errors_of
}

# Views and grants can depend on each other and on any database, in any order. So those that failed are repeated until
# nothing changes. usage: repeat_failed BACKUP-DIRECTORY yes|no DATABASE...
repeat_failed() {
  local backup=$1 with_accounts=$2 errors='' previous
  shift 2
  for _ in {1..100}; do
    previous=$errors
    errors=$(
      [ "$with_accounts" = no ] || create_accounts "$backup"
      for database; do create_views "$backup" "$database"; done
    )
    [ -n "$errors" ] || return 0
    [ "$errors" != "$previous" ] || break
  done
  echo "all tables are restored, but these views or accounts could not be created:"$'\n'"$errors" >&2
  # They are expected to fail if the backup lacks a database or a view, and must not block the rest of a recovery.
  [ -e "$backup/PROBLEMS" ]
}

# usage: load BACKUP-DIRECTORY yes|no [DATABASE]. The second argument says whether the accounts are loaded too.
load() {
  local backup=$1 with_accounts=$2 wanted=${3:-} unfinished=()
  [ -f "$backup/accounts.sql" ] || with_accounts=no
  [ -n "$wanted" ] || wanted=$(decide databases "$backup")
  while IFS= read -r -u 3 database; do
    [ -n "$database" ] || continue
    load_tables "$backup" "$database"
    errors=$(replace_database "$backup" "$database")
    [ -z "$errors" ] || unfinished+=("$database")
    echo "restored $database"
  done 3<<<"$wanted"
  repeat_failed "$backup" "$with_accounts" "${unfinished[@]}"
}

# A row is one statement, and its binary columns are written with twice their size.
restore_live() {
  require_undamaged "$2"
  # Only the recovery of a whole cluster loads the accounts.
  if [ "$1" = yes ]; then decide check-recovery "$path/$2"; else decide check-restore "$path/$2" "${3:-}"; fi
  require_synced
  packet=$(sql 'SELECT @@GLOBAL.max_allowed_packet')
  trap 'sql "SET GLOBAL max_allowed_packet = $packet; $drop_staging"' EXIT
  trap 'exit 1' HUP INT TERM
  sql 'SET GLOBAL max_allowed_packet = 1073741824'
  load "$path/$2" "$1" "${3:-}"
}
