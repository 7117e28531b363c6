# What the probe user does after logging in. It follows stage.sh.
# usage: 'PART...' HOST SLURM-BIN SBATCH-OPTION...
# shellcheck shell=sh
parts=$1 host=$2 bin=$3
shift 3
export LC_ALL=C
# A session whose directory is on the volume would block its unmount.
cd / || exit 1
mark progress
wants() { case " $parts " in *" $1 "*) ;; *) return 1 ;; esac; }

# Login scripts can leave processes behind, such as ssh-agent.
! wants cleanup || pkill -KILL --uid "$(id -u)" --older 600 2>/dev/null
settings=
if wants login; then
  login_shell -lic
  # No cache knows this name, so the lookup hangs if the directory server does.
  # shellcheck disable=SC2016
  stage directory sh -c 'getent passwd "hpcha-$$"; id -un >/dev/null'
fi
! wants store || store_file "$host"
while read -r setting; do
  # shellcheck disable=SC2163 # It contains the name and the value.
  [ -z "$setting" ] || { export "$setting"; echo "@hpcha-env $setting"; }
done <<END
$settings
END
! wants slurm || stage sinfo "${bin}sinfo" --noheader --format=%a
# Slurm validates the job and estimates its start, but neither queues nor accounts it.
! wants job || stage sbatch "${bin}sbatch" --test-only --time=1 --chdir=/tmp "$@" --wrap=true
mark finished
