# Holds or releases a job. Of a job array, only the pending tasks are named, because scontrol reports an error for each
# finished task. Its task list accepts neither a limit (%) nor a step (:), so both are expanded here. `squeue --array`
# is not used, because it omits the last task of a list with a step (bitstring.c, bitfmt2int, Slurm 20.11 to 26.05).
# usage: SQUEUE JOB_ID SCONTROL hold|release
tasks=$(SLURM_BITSTR_LEN=0 "$1" --noheader --states=PENDING --jobs="$2" --format=%K | awk '
  function add(tasks) { list = list (list == "" ? "" : ",") tasks }
  !/^[0-9]/ { next }
  { sub(/%.*/, "") }
  !/:/ { add($1); next }
  { split($1, ends, /[-:]/); for (task = ends[1] + 0; task <= ends[2] + 0; task += ends[3]) add(task) }
  END { printf "%s", list }')
exec "$3" "$4" "$2${tasks:+_[$tasks]}"
