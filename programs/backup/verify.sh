# Verifies a backup by restoring it, accounts included, into a temporary server without a network port.
# It needs bash.
# shellcheck shell=bash
start_temporary_server() {
  # The options of the real server are not read, but its accounts may need its authentication plugins.
  plugins=$(sql "SELECT COALESCE(GROUP_CONCAT(DISTINCT PLUGIN_LIBRARY SEPARATOR ';'), '') FROM information_schema.PLUGINS
    WHERE PLUGIN_TYPE = 'AUTHENTICATION'")
  # mariadb-install-db splits its options at blanks, so it gets a link with a plain name.
  links=$(mktemp -d)
  server=''
  trap 'stop_temporary_server' EXIT
  trap 'exit 1' HUP INT TERM
  mkdir "$work/data"
  ln -s "$work/data" "$links/data"
  mariadb-install-db --no-defaults --user=root --datadir="$links/data" --skip-test-db >"$work/log" 2>&1 || fail "$(tail -n 3 "$work/log")"
  mariadbd --no-defaults --user=root --datadir="$work/data" --socket="$links/socket" --pid-file="$work/pid" --skip-networking \
    --plugin-load="$plugins" --max-allowed-packet=1G --innodb-buffer-pool-size=64M --innodb-flush-log-at-trx-commit=0 \
    >"$work/log" 2>&1 9>&- &
  server=$!
  client=(mariadb --no-defaults "--socket=$links/socket" "${client[@]:1}")
  load_options=()
  for _ in {1..240}; do
    if sql 'DO 0' 2>/dev/null; then return; fi
    [ -d "/proc/$server" ] || break
    sleep 0.25
  done
  fail "the temporary server did not start: $(tail -n 3 "$work/log")"
}

# Its data is deleted, so it needs no orderly shutdown.
stop_temporary_server() {
  if [ -d "/proc/${server:-none}" ]; then
    kill -KILL "$server"
    wait "$server" 2>/dev/null || [ $? -eq 137 ]
  fi
  rm -rf "$work" "$links"
}

load_into_temporary_server() {
  start_temporary_server
  # Views may name the accounts of setup as their definers.
  own_accounts='root|mysql|mariadb.sys'
  load "$1" yes >/dev/null
  tables=$(sql "SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')
    AND TABLE_SCHEMA NOT IN ('mysql', 'performance_schema', 'sys')")
}

rehearse() {
  check "$1"
  if has_settings "$path/$1"; then read_settings "$path/$1" | tar -tz >/dev/null; fi
  begin 3
  load_into_temporary_server "$path/$1"
  echo "$tables tables were restored into a temporary server: $(contents "$path/$1")"
}

verify_newest() {
  newest=$(backup_names | tail -n 1)
  [ -n "$newest" ] || fail "there is no backup in $path"
  attempt rehearse "$newest"
  record dump restore "$status"
  exit "$status"
}

prove_with() {
  dump_databases
  dump "$proof"
  load_into_temporary_server "$work"
  [ "$(sql "SELECT value FROM $proof.proof")" = "$1" ] || fail "the row that was written for this test was not restored"
  [ ! -e "$work/PROBLEMS" ] || fail "$(cat "$work/PROBLEMS")"
  echo "$tables tables were restored into a temporary server, with a row that was written just before"
}

prove() {
  begin 3
  value=$(cat /proc/sys/kernel/random/uuid)
  trap 'rm -rf "$work"; sql "DROP DATABASE IF EXISTS $proof"' EXIT
  trap 'exit 1' HUP INT TERM
  sql "CREATE DATABASE IF NOT EXISTS $proof; CREATE OR REPLACE TABLE $proof.proof (value CHAR(36) PRIMARY KEY) ENGINE=InnoDB;
    INSERT INTO $proof.proof VALUES ('$value')"
  (prove_with "$value")
}
