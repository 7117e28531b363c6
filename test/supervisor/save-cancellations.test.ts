// The supervisor requests a save once for each change of sdiag's cancellation counts.

import {expect, it, vi} from 'vitest';
import {createCancellationSaver} from '../../src/controller/supervisor/active/save-cancellations.ts';

const line = (name, count) => `\t${name.padEnd(40)}( 5032) count:${count}      ave_time:210    total_time:420\n`;

function saverOf(...outputs) {
  const requestSave = vi.fn(async () => true);
  const save = createCancellationSaver({requestSave});
  return {requestSave, poll: () => save(outputs.shift())};
}

it.each(['REQUEST_KILL_JOB', 'REQUEST_KILL_JOBS', 'REQUEST_CANCEL_JOB_STEP', 'REQUEST_UPDATE_CRONTAB'])(
  'saves once after %s',
  async (name) => {
    const {poll, requestSave} = saverOf(
      line('REQUEST_PING', 1),
      line(name, 1),
      line('REQUEST_PING', 2) + line(name, 1),
    );
    await poll();
    expect(requestSave).not.toHaveBeenCalled();
    await poll();
    await poll();
    expect(requestSave).toHaveBeenCalledOnce();
  },
);

it('requests the save again if the request failed', async () => {
  const {poll, requestSave} = saverOf(line('REQUEST_KILL_JOB', 1), line('REQUEST_KILL_JOB', 1));
  requestSave.mockRejectedValueOnce(new Error('timed out'));
  await expect(poll()).rejects.toThrow('timed out');
  await poll();
  expect(requestSave).toHaveBeenCalledTimes(2);
});
