# Links the commands of the Slurm under PREFIX into /usr/local/bin. That directory is on the PATH of every shell, of
# sudo and of the portal's jobs. The links lead through one link of ours, by which they are recognised later.
# usage: check|apply PREFIX
set -eu
mode=$1 bin=$2/bin
ours=/usr/local/lib/hpcha/slurm-bin
needed() { [ "$mode" = apply ] || exit 1; }

case $2 in /usr | /usr/local) exit 0 ;; esac
umask 022
if [ "$(readlink "$ours")" != "$bin" ]; then
  needed
  mkdir -p "${ours%/*}" /usr/local/bin
  ln -sfn "$bin" "$ours"
fi
for name in sacct sacctmgr salloc sattach sbatch sbcast scancel scontrol scrontab sdiag seff sinfo sprio squeue \
  sreport srun sshare sstat strigger sview; do
  # A file of the site, such as a wrapper, is kept.
  if [ -e "/usr/local/bin/$name" ] || [ -L "/usr/local/bin/$name" ]; then continue; fi
  # A prefix on shared storage may not be mounted yet, but every installation has these.
  case $name in scrontab | seff | sview) [ -x "$bin/$name" ] || continue ;; esac
  needed
  ln -s "$ours/$name" "/usr/local/bin/$name"
done
