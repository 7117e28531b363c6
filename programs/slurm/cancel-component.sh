# Cancels one component of a heterogeneous job. Slurm cancels a pending one only as a whole, so the whole job is
# cancelled in that case.
# usage: SQUEUE SCANCEL JOB_ID +OFFSET
if [ -n "$("$1" --noheader --states=PENDING --jobs="$3" --format=%i)" ]
then exec "$2" "$3"
else exec "$2" "$3$4"
fi
