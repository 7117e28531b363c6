// Measures for how long a compute node gets no response from Slurm after the active controller loses power.

import type {Lab} from '../../src/lab/handle.ts';
import {runOnHost} from '../run-on-host.ts';

const log = '/run/bench-responses';

/** Each request has its own process, so that one that hangs does not hide the first response of the successor. */
const requests = `while :; do timeout 3 scontrol show partition >/dev/null 2>&1 && date +%s%3N >>${log} & sleep 0.25; done`;

/** Powers the controller on again before it resolves. */
export async function failoverMs(lab: Lab, active: string): Promise<number> {
  const onNode = (command: string): Promise<string> => runOnHost(lab, 'node001', command, {timeoutMs: 600_000});
  const untilResponseAfter = (ms: number): Promise<string> =>
    onNode(`until [ "$(tail -n 1 ${log})" -gt ${ms} ]; do sleep 0.2; done`);
  await onNode(`echo 0 >${log}; systemd-run --quiet --collect --unit=bench-requests sh -c '${requests}'`);
  try {
    await untilResponseAfter(Date.now());
    await lab.poweroff(active);
    await untilResponseAfter(Date.now() + 1000);
    const times = (await onNode(`tail -n +2 ${log}`)).trim().split('\n').map(Number);
    return Math.max(...times.map((time, index) => time - (times[index - 1] ?? time)));
  } finally {
    await onNode('systemctl stop bench-requests');
    await lab.poweron(active);
  }
}
