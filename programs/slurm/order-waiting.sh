# $1 squeue, $2 the job's number, $3 scontrol, $4 hold or release. Of an array only what waits: scontrol reports an error for each task that has
# ended. Its list of tasks knows neither a limit nor a step width. Not `--array`: that leaves out the last task of a list with a step width
# (bitstring.c, bitfmt2int, 20.11 to 26.05).
tasks=$(SLURM_BITSTR_LEN=0 "$1" --noheader --states=PENDING --jobs="$2" --format=%K | awk '
  function add(tasks) { list = list (list == "" ? "" : ",") tasks }
  !/^[0-9]/ { next }
  { sub(/%.*/, "") }
  !/:/ { add($1); next }
  { split($1, ends, /[-:]/); for (task = ends[1] + 0; task <= ends[2] + 0; task += ends[3]) add(task) }
  END { printf "%s", list }')
exec "$3" "$4" "$2${tasks:+_[$tasks]}"
