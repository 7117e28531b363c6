// Reads the licences: their seats, the jobs that hold them, and the jobs that wait for them.

import {taskCount} from '../slurm-job.ts';
import {parseRecords, queryRows} from './rows.ts';
import {type SlurmRunner, stdoutOf} from './runner.ts';

/** A reservation with this prefix and a licence's name holds the seats that are taken outside Slurm. */
export const outsideReservationPrefix = 'hpcha-outside-';

/** On the active controller, a file with a licence's name says why its command failed. */
export const licenseErrorDirectory = '/run/hpcha-licenses';

export type License = {
  readonly name: string;
  readonly total: number;
  readonly used: number;
  readonly outside: number;
  /** Seats by user. */
  readonly holders: ReadonlyMap<string, number>;
  /** The seats that each user's pending jobs have requested. */
  readonly waiting: ReadonlyMap<string, number>;
};

export async function readLicenses(slurm: SlurmRunner): Promise<readonly License[]> {
  const show = (entity: string): Promise<string> => stdoutOf(slurm, 'scontrol', ['--oneliner', 'show', entity]);
  const licenses = parseRecords(await show('licenses'), ['LicenseName', 'Total', 'Used']);
  if (licenses.length === 0) return [];
  const reservations = parseRecords(await show('reservation'), ['ReservationName', 'Licenses', 'State']);
  const {rows} = await queryRows(slurm, {
    program: 'squeue',
    args: ['--all'],
    columns: ['JobArrayID', 'UserName', 'State', 'Licenses'],
    allTasks: true,
    map: (row) => ({id: row.JobArrayID, user: row.UserName, state: row.State, request: row.Licenses}),
  });
  return licenses.map(({LicenseName: name, Total, Used}) => {
    const [holders, waiting] = [new Map<string, number>(), new Map<string, number>()];
    for (const {id, user, state, request} of rows) {
      const seats = seatsIn(request, name);
      const byUser = state === 'PENDING' ? waiting : holders;
      if (seats > 0) byUser.set(user, (byUser.get(user) ?? 0) + seats * taskCount(id));
    }
    const held = reservations.find(
      ({ReservationName, State}) => ReservationName === outsideReservationPrefix + name && State === 'ACTIVE',
    );
    const outside = seatsIn(held?.Licenses ?? '', name);
    return {name, total: Number(Total), used: Number(Used), outside, holders, waiting};
  });
}

/** The seats of one licence in a request such as `lsdyna:2,matlab`. Older versions also accept `*` and `;`. */
export function seatsIn(request: string, name: string): number {
  if (!request.includes(name)) return 0;
  return request.split(/[,;|]/).reduce((sum, item) => {
    const [requested, count = '1'] = item.split(/[:*]/);
    return requested === name ? sum + (Number(count) || 0) : sum;
  }, 0);
}
