// Reads a controller's VIP state: the kernel's addresses and ARP entry, and the files that keepalived's scripts write.

import {HpchaError} from '../../base/core/error.ts';
import type {KeepalivedFacts} from '../../base/core/facts/keepalived.ts';
import {isRunning} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {HostReader, ReadResult} from '../../engine/transport/host.ts';
import {completeStdout, withIncludes} from '../option-files.ts';
import type {PerHostProbeDefinition} from '../probe.ts';
import {linesByFile} from '../read-kit.ts';
import {parseUnitShow} from '../units.ts';
import {
  addressesCommand,
  keepalivedClockCommand,
  keepalivedConfCommand,
  keepalivedSetupCommand,
  keepalivedUnit,
  keepalivedUnitCommand,
  vipNeighbourCommand,
  vrrpEventsCommand,
  vrrpJournalCommand,
  vrrpStateFilesCommand,
} from './commands.ts';
import {keepalivedInclude, parseSetup} from './conf.ts';
import {eventsOfJournal, parseAddresses, parseEvents, parseNeighbour, parseVrrpStateFiles} from './parse.ts';

export const keepalivedProbe: PerHostProbeDefinition<'keepalived'> = {
  per: 'host',
  id: 'keepalived',
  service: 'keepalived',
  intervalMs: 1000,
  watchedMs: 10_000,
  timeoutMs: 5000,
  async read(reader, {config, controller}, signal) {
    const {vip} = config.network;
    const commands = [
      keepalivedUnitCommand,
      addressesCommand,
      vipNeighbourCommand(vip),
      vrrpStateFilesCommand,
      vrrpEventsCommand,
      keepalivedClockCommand,
      keepalivedSetupCommand,
    ];
    const [conf, ...results] = await reader.readAll([keepalivedConfCommand(), ...commands], signal);
    // All of these commands are local and fast. If one fails, the rest cannot be trusted, so the whole reading fails.
    const [unit, addresses, neighbour, stateFiles, events, clock, scripts] = results.map(outputOf);
    const where = reader.host;
    const now = Math.round(Number(requireOutput(clock, where).stdout.trim()) * 1000);
    if (!Number.isFinite(now)) throw new HpchaError({code: 'parse', where, what: t('date did not print a valid time')});
    const files = await withIncludes(
      reader,
      completeStdout(conf) ?? '',
      {includeOf: keepalivedInclude, read: keepalivedConfCommand},
      signal,
    );
    const setup =
      files === null
        ? null
        : parseSetup(files, {vip, host: controller.hostname}, linesByFile(requireOutput(scripts, where).stdout));
    const daemon = keepalivedUnitFacts(requireOutput(unit, where).stdout, reader);
    const own = vrrpFacts(requireOutput(stateFiles, where), requireOutput(events, where).stdout, now, where);
    const journal =
      own.vrrpState === null && isRunning(daemon)
        ? completeStdout((await reader.readAll([vrrpJournalCommand], signal))[0])
        : null;
    const links = requireOutput(addresses, where).stdout;
    const additionalVips = config.network.additional_vips
      ?.map(({address}) => address)
      .filter((address) => parseAddresses(links, {vip: address, own: address}, where).vipOn !== null);
    const facts = {
      unit: daemon,
      ...parseAddresses(links, {vip, own: controller.ip_address}, where),
      ...(additionalVips && {additionalVips}),
      ...parseNeighbour(requireOutput(neighbour, where).stdout, vip, where),
      ...(journal === null
        ? own
        : vrrpFacts(requireOutput(stateFiles, where), eventsOfJournal(journal, setup?.instance), now, where)),
      ...(setup === null ? {} : {setup}),
      now,
    };
    // A VIP without a daemon is dangerous, so it is never reported as "not deployed".
    return facts.unit.active === 'not-found' && facts.vipOn === null ? 'not-deployed' : facts;
  },
};

type Output = Extract<ReadResult, {kind: 'output'}>['output'];

function outputOf(result: ReadResult): Output {
  if (result.kind === 'error') throw result.error;
  return result.output;
}

function requireOutput(output: Output | undefined, where: string): Output {
  if (output === undefined) throw new HpchaError({code: 'bug', where, what: 'readAll returned too few results'});
  return output;
}

function keepalivedUnitFacts(text: string, reader: HostReader): KeepalivedFacts['unit'] {
  const unit = parseUnitShow(text, [keepalivedUnit], reader.host).get(keepalivedUnit);
  if (unit === undefined)
    throw new HpchaError({
      code: 'parse',
      where: reader.host,
      what: t('systemctl reported no state for {unit}', {unit: 'keepalived'}),
    });
  return unit;
}

type VrrpFacts = Pick<
  KeepalivedFacts,
  'vrrpState' | 'lastTransitionAt' | 'transitions10min' | 'transitions' | 'maintenance' | 'checks'
>;

function vrrpFacts(stateFiles: Output, events: string, now: number, where: string): VrrpFacts {
  const written = parseVrrpStateFiles(stateFiles.stdout, stateFiles.stderr, where);
  const log = parseEvents(events, now);
  // The log survives a reboot and the state file does not. The later of the two entries is the current state.
  const last = [written.last, log.last].reduce((a, b) => (b !== null && (a === null || b.at > a.at) ? b : a));
  return {
    vrrpState: last?.state ?? null,
    lastTransitionAt: last?.at ?? null,
    transitions10min: log.transitions10min,
    transitions: log.transitions,
    maintenance: written.maintenance,
    checks: written.checks,
  };
}
