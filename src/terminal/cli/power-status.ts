// `power status`: the power state that each host's BMC reports, beside the result of an ssh login.

import {hostnames} from '../../actions/hostnames.ts';
import {knownHosts} from '../../actions/input-validation.ts';
import {otherMachineText} from '../../actions/power/host-power.ts';
import {HpchaError} from '../../base/core/error.ts';
import {exitCodeForLevel, type FindingLevel, worstLevel} from '../../base/core/level.ts';
import {concat, type Language, type Text, translate} from '../../base/core/message.ts';
import {type HostPower, hasWrongBmc} from '../../base/core/power.ts';
import {compressHostlist} from '../../base/core/slurm-hostlist.ts';
import {t} from '../../base/text/phrases.ts';
import {allHosts} from '../../engine/config/hosts.ts';
import {readPower} from '../../engine/operate/read-power.ts';
import {stateDirectory} from '../../engine/runner/record/run-directory.ts';
import type {CliIo} from './io.ts';
import {languageOf} from './language.ts';
import type {CommandOptions} from './options.ts';
import {withSession} from './run/session.ts';
import {glyphs} from './status-text.ts';

type Row = {readonly host: string; readonly power: HostPower; readonly level: FindingLevel; readonly what: Text};

export function runPowerStatus(io: CliIo, options: CommandOptions, list: string | undefined): Promise<number> {
  return withSession(io, options, async ({loaded: {config}, transport}) => {
    if ((config.power ?? []).length === 0)
      throw new HpchaError({
        code: 'config',
        where: 'power',
        what: t('no BMC is configured'),
        hint: t('add a power section to the configuration file; see hpcha-tui power --help'),
      });
    const hosts = list === undefined ? hostnames(allHosts(config)) : knownHosts(config, list, 'power');
    const facts = await readPower(hosts, {config, transport, state: stateDirectory(io.env)}, io.signal);
    if (io.signal.aborted) throw new HpchaError({code: 'cancelled', where: 'power', what: 'cancelled'});
    const rows = Object.entries(facts.hosts).map(([host, power]): Row => ({host, power, ...judge(power)}));
    const level = worstLevel(rows.map((row) => row.level));
    const language = languageOf(options, io.env);
    io.stdout(options.json ? toJson(rows, level, language) : toText(rows, language));
    return exitCodeForLevel(level);
  });
}

function judge(power: HostPower): Pick<Row, 'level' | 'what'> {
  const {bmc, sshError} = power;
  const ssh = sshError === null ? t('ssh works') : t('ssh fails');
  if (power.isOwnBmc === false) return {level: 'critical', what: otherMachineText};
  if (hasWrongBmc(power))
    return {level: 'critical', what: t('its BMC reports off, but the host responds; check the address of the BMC')};
  switch (bmc.state) {
    case 'unknown':
      return {level: 'unknown', what: concat`${bmc.why}; ${ssh}`};
    case 'unconfigured':
      return {level: 'info', what: concat`${t('BMC: {why}', {why: t('not configured')})}; ${ssh}`};
    case 'off':
      return {level: 'info', what: t('powered off')};
    case 'on':
      return {level: sshError === null ? 'ok' : 'warning', what: concat`${t('powered on')}; ${ssh}`};
  }
}

function toJson(rows: readonly Row[], level: FindingLevel, language: Language): string {
  const hosts = rows.map(({host, power, level, what}) => ({
    host,
    power: power.bmc.state,
    ssh: power.sshError === null,
    level,
    what: translate(what, language),
  }));
  return `${JSON.stringify({schema: 1, level, hosts})}\n`;
}

/** Hosts with the same result share a line. */
function toText(rows: readonly Row[], language: Language): string {
  const groups = Map.groupBy(rows, ({what}) => translate(what, language));
  const lines = [...groups].map(([what, same]) => ({
    mark: glyphs[same[0]?.level ?? 'unknown'],
    hosts: compressHostlist(same.map(({host}) => host)),
    what,
  }));
  const width = Math.min(30, Math.max(...lines.map(({hosts}) => hosts.length)));
  return lines.map(({mark, hosts, what}) => `${mark} ${hosts.padEnd(width)}  ${what}\n`).join('');
}
