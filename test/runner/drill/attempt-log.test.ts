// The log of a drill's attempts on a slow or failing disk.

import {expect, it, onTestFinished, vi} from 'vitest';
import {AttemptLog} from '../../../src/engine/runner/drill/attempt-log.ts';

function fakeFile() {
  const calls: string[] = [];
  const file = {
    appendFile: vi.fn(async (lines) => void calls.push(lines)),
    datasync: vi.fn(async () => void calls.push('sync')),
    close: vi.fn(async () => void calls.push('close')),
  };
  return {file, calls};
}

it('accepts attempts while a sync hangs, and reports them in order once they are written', async () => {
  vi.useFakeTimers({toFake: ['performance']});
  onTestFinished(() => void vi.useRealTimers());
  const {file, calls} = fakeFile();
  const disk = Promise.withResolvers<void>();
  file.datasync.mockReturnValueOnce(disk.promise);
  const reported: string[] = [];
  const log = new AttemptLog(file, (lines) => reported.push(lines));

  vi.advanceTimersByTime(1000);
  log.add('1\n');
  await expect.poll(() => file.datasync).toHaveBeenCalledOnce();
  log.add('2\n');
  log.add('3\n');
  expect(reported).toEqual(['1\n']);

  disk.resolve();
  await log.close();
  expect(reported).toEqual(['1\n', '2\n3\n']);
  expect(calls).toEqual(['1\n', '2\n3\n', 'sync', 'close']);
});

it('throws the error of a failed write, reports nothing unwritten and still closes the file', async () => {
  const {file, calls} = fakeFile();
  file.appendFile.mockRejectedValueOnce(new Error('ENOSPC'));
  const onLogged = vi.fn();
  const log = new AttemptLog(file, onLogged);

  log.add('1\n');
  await expect(log.close()).rejects.toThrow('ENOSPC');
  expect(() => log.add('2\n')).toThrow('ENOSPC');
  expect(onLogged).not.toHaveBeenCalled();
  expect(calls).toEqual(['close']);
});
