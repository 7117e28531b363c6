// Follows the errors behind the drain reason "batch job complete failure". Only the log of slurmctld names them
// (proc_req.c, _slurm_rpc_complete_batch_script).

type DuplicateLaunches = {
  readLogLine(line: string): void;
  reportedOnlyDuplicates(node: string): boolean;
};

const drainingError = /^\S+ error: slurmd error running JobId=\d+ on [Nn]ode\(s\)=(\S+): (.*)$/;

export function watchDuplicateLaunches(): DuplicateLaunches {
  const withDuplicate = new Set<string>();
  const withOtherError = new Set<string>();
  return {
    readLogLine(line) {
      const [, node, error] = drainingError.exec(line) ?? [];
      if (node !== undefined) (error === 'Duplicate job id' ? withDuplicate : withOtherError).add(node);
    },
    reportedOnlyDuplicates: (node) => withDuplicate.has(node) && !withOtherError.has(node),
  };
}
