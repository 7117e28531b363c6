// Steps that prove that the job queue has survived an operation. One runs before it, and two afterwards.

import type {HostName} from '../../base/core/service.ts';
import {acceptTestJob} from '../../base/core/test-job.ts';
import {t} from '../../base/text/phrases.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {shellProgram, verifyCommand} from '../command-operations.ts';
import type {HostStep} from '../plan-fragment.ts';
import {slurmPaths} from './paths.ts';

export type QueueSteps = {readonly record: HostStep; readonly findRecorded: HostStep; readonly submit: HostStep};

/** `jobsFile` holds the record on the host `on`. */
export function queueSteps(config: ClusterConfig, on: HostName, jobsFile: string): QueueSteps {
  const {bin} = slurmPaths(config);
  return {
    record: {
      on,
      title: t('record the jobs in the queue'),
      operation: verifyCommand(shellProgram('slurm/record-queue', bin, jobsFile)),
    },
    findRecorded: {
      on,
      title: t('find the recorded jobs in the queue'),
      operation: verifyCommand(shellProgram('slurm/verify-queue', bin, jobsFile)),
    },
    submit: {on, title: t('submit a held job and cancel it'), operation: verifyCommand(acceptTestJob(config))},
  };
}
