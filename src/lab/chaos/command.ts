// `hpcha-tui lab chaos`: runs a campaign on a deployed lab, prints its timeline and checks its history.

import {randomInt} from 'node:crypto';
import {mkdir, writeFile} from 'node:fs/promises';
import {join} from 'node:path';
import {HpchaError} from '../../base/core/error.ts';
import {ownCommand} from '../../base/system/own-command.ts';
import {throwIfCancelled} from '../../base/system/sleep.ts';
import {hostNamed} from '../../engine/config/hosts.ts';
import {loadConfig} from '../../engine/config/load.ts';
import {portalMount} from '../../engine/config/portal-storage.ts';
import {hasGluster} from '../../engine/config/storage.ts';
import {type LabContext, labContext} from '../context.ts';
import {withLock} from '../file-lock.ts';
import {labStatus} from '../handle.ts';
import type {LabCall} from '../lab-call.ts';
import {labRoot} from '../paths.ts';
import {progressTo} from '../progress.ts';
import {assertRootOnLinux} from '../requirements.ts';
import {runCampaign} from './campaign.ts';
import type {Campaign} from './campaign-context.ts';
import {checkHistory} from './checks/check-history.ts';
import {emptyHistory} from './history.ts';
import {type ChaosOptions, parseChaosOptions, scheduleOf} from './options.ts';
import {scheduleLines, summaryLines} from './report.ts';
import {removeWorkspace} from './workspace.ts';

export async function chaos(call: LabCall): Promise<number> {
  const options = parseChaosOptions(call.values);
  const seed = options.seed ?? randomInt(1, 1_000_000);
  const schedule = scheduleOf(options, seed);
  const print = (...lines: readonly string[]): void => call.io.stdout(`${lines.join('\n')}\n`);
  if (call.flags.has('dry-run')) {
    print(`seed ${seed}`, ...scheduleLines(schedule));
    return 0;
  }
  assertRootOnLinux();
  const root = labRoot(process.env);
  const {paths, store} = await labContext(root, call.name);
  if (store.get().machines.some(({vm}) => vm === true))
    throw new HpchaError({
      code: 'refused',
      where: `lab ${call.name}`,
      what: 'has a virtual machine, but lab chaos needs containers',
    });
  // The lock is held throughout: a fault from another command would not be in the history.
  return withLock(paths.lock, async () => {
    const campaign = await openCampaign(await labContext(root, call.name, call.signal), options, call);
    const {history} = campaign;
    campaign.log(`lab ${call.name}, seed ${seed}, episodes: ${schedule.episodes.length}`);
    const final = await runCampaign(campaign, schedule).catch((error: unknown) => {
      throwIfCancelled(call.signal, 'lab chaos');
      throw error;
    });
    const violations = checkHistory(history, final);
    const record = join(paths.dir, 'chaos', `${campaign.id}.json`);
    await mkdir(join(paths.dir, 'chaos'), {recursive: true});
    await writeFile(record, JSON.stringify({seed, schedule, history, final, violations}));
    print('', `history: ${record}`, ...summaryLines(history, final, violations));
    if (violations.length === 0) {
      await removeWorkspace(campaign);
      return 0;
    }
    const reached = schedule.episodes
      .map(({number}) => number)
      .filter((number) => number <= (history.recoveries.at(-1)?.episode ?? 0));
    const selection = options.scenario === undefined ? `--only ${reached.join(',')}` : `--scenario ${options.scenario}`;
    const program = options.program === undefined ? '' : ` --program ${options.program}`;
    print(`replay: hpcha-tui lab chaos --name ${call.name} --seed ${seed} ${selection}${program}`);
    return 1;
  });
}

async function openCampaign(lab: LabContext, options: ChaosOptions, call: LabCall): Promise<Campaign> {
  const refused = (what: string, hint: string): HpchaError =>
    new HpchaError({code: 'refused', where: `lab ${call.name}`, what, hint});
  const machines = await labStatus(lab);
  const down = machines.filter(({power, link}) => power !== 'on' || link !== 'up').map(({name}) => name);
  if (down.length > 0)
    throw refused(
      `these hosts are powered off or cut off: ${down.join(', ')}`,
      `hpcha-tui lab status --name ${call.name}`,
    );
  const {config} = await loadConfig(lab.paths.config, process.env);
  // A host that the configuration does not list may be the site's file server.
  const named = (role: string): readonly string[] =>
    machines.filter((each) => each.role === role && hostNamed(config, each.name) !== undefined).map(({name}) => name);
  const [first, second, third, ...moreControllers] = named('controller');
  const [node, ...moreNodes] = named('compute');
  if (first === undefined || second === undefined || third === undefined || node === undefined)
    throw refused(
      'a campaign needs at least 3 controllers and 1 compute node',
      `hpcha-tui lab up --name ${call.name} --controllers 3 --compute 1`,
    );
  const startedAt = Date.now();
  const id = startedAt.toString(36);
  return {
    lab,
    id,
    program: options.program === undefined ? ownCommand() : [options.program],
    controllers: [first, second, third, ...moreControllers],
    nodes: [node, ...moreNodes],
    sharedDirectory: join(portalMount(config), 'hpcha-chaos', id),
    hasGluster: hasGluster(config),
    history: emptyHistory(startedAt),
    log: progressTo(call.io.stdout, Date.now),
  };
}
