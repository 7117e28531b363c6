# Runs galera_recovery, as every start of the server does, and records the state UUID and seqno
# (docs/development/services.md#galera-facts). The recovery writes to the data directory, so it must never run while a server does.
set -u
mkdir -p -m 0755 /run/hpcha/galera
if pgrep -x 'mariadbd|mysqld' >/dev/null; then echo "cannot recover the seqno while MariaDB is running on this host" >&2; exit 1; fi
said=$(galera_recovery 2>/run/hpcha/galera/recovery.log)
rc=$?
position=$(printf '%s\n' "$said" | sed -n 's/.*--wsrep_start_position=//p' | tail -n 1)
uuid=${position%%:*}
seqno=$(printf '%s\n' "${position#*:}" | tr ',' '\n' | grep -E '^-?[0-9]+$' | head -n 1)
if [ $rc -eq 0 ] && [ -n "$uuid" ] && [ -n "$seqno" ]; then line="$uuid $seqno"
else line="error galera_recovery ended with $rc: $(grep -aE 'ERROR|rror:|XA ' /run/hpcha/galera/recovery.log | tail -n 1 | cut -c1-300)"; fi
printf '%s\n' "$line" > /run/hpcha/galera/recovered.new
mv /run/hpcha/galera/recovered.new /run/hpcha/galera/recovered
printf '%s\n' "$line"
