# Waits about $3 seconds for the transient unit. Prints its exit code, `running`, or `gone` if it vanished without an
# exit code. systemd does not respond while it is being upgraded, which does not count as `gone`.
end=$(($(date +%s) + $3))
while [ ! -e "$1/$2.rc" ] && [ "$(date +%s)" -lt "$end" ]; do
  for pause in 0.1 0.3 0.6; do [ -e "$1/$2.rc" ] || sleep $pause; done
  if [ ! -e "$1/$2.rc" ] && systemctl is-active "hpcha-job-$2" 2>/dev/null | grep -qxE 'inactive|failed|unknown'; then
    sleep 0.2; [ -e "$1/$2.rc" ] || { echo gone; tail -n 3 "$1/$2.out" 2>/dev/null; exit 0; }
  fi
done
if [ -e "$1/$2.rc" ]; then cat "$1/$2.rc"; tail -c 16000 "$1/$2.out"; else echo running; tail -n 1 "$1/$2.out"; fi
