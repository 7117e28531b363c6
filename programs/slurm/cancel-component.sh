# $1 squeue, $2 scancel, $3 the job's number, $4 the component. While it waits, a heterogeneous job is cancelled as a whole or not at all.
if [ -n "$("$1" --noheader --states=PENDING --jobs="$3" --format=%i)" ]
then exec "$2" "$3"
else exec "$2" "$3$4"
fi
