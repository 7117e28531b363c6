# Mounts $path again, and starts the Slurm daemons that stopped with it.
mountpoint -q "$path" || systemctl start "$(systemd-escape --path --suffix=mount "$path")"
for unit in slurmdbd slurmctld; do
  systemctl is-enabled --quiet $unit 2>/dev/null && ! systemctl is-active --quiet $unit && systemctl start $unit
done
systemctl is-active --quiet glusterd
