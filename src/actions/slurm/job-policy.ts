// The settings with which Slurm refuses a request that can never run, and counts licences.

import {sameKey} from '../../base/core/slurm-conf.ts';
import type {Snapshot} from '../../base/core/snapshot.ts';
import {accountingHosts, hasGpus, slurmNodes} from '../../engine/config/hosts.ts';
import type {ClusterConfig} from '../../engine/config/schema.ts';
import {mailProgramOf} from './job-services.ts';
import {siteSlurmValue} from './site-text.ts';

type Settings = Readonly<Record<string, string | number | undefined>>;

export function jobOptions(snapshot: Snapshot, config: ClusterConfig): Settings {
  const licenses = Object.entries(config.slurm.licenses ?? {}).map(([name, {count}]) => `${name}:${count}`);
  return {
    // ALL would also refuse a job that names several partitions and fits only some of them.
    EnforcePartLimits: siteSlurmValue(snapshot, config, 'EnforcePartLimits') === undefined ? 'ANY' : undefined,
    Licenses: licenses.join() || undefined,
    MailProg: mailProgramOf(snapshot, config),
  };
}

/** The site's own list is extended, because a licence that the accounting does not record would cost nothing. */
export function recordedLicenses(config: ClusterConfig): Settings {
  const {licenses = {}, options = {}} = config.slurm;
  const names = Object.keys(licenses).map((name) => `license/${name}`);
  if (names.length === 0 || accountingHosts(config).length === 0) return {};
  const own = Object.entries(options).find(([key]) => sameKey(key, 'AccountingStorageTRES'))?.[1];
  const others = String(own ?? (slurmNodes(config).some(hasGpus) ? 'gres/gpu' : '')).split(',');
  return {AccountingStorageTRES: [...new Set([...others, ...names])].filter((name) => name !== '').join()};
}

/**
 * The settings of each QOS. Without DenyOnLimit, a job that alone exceeds a limit of its QOS or its account would stay
 * pending for ever. A QOS whose flags the site sets is left as it is.
 */
export function qosSettings({qos = {}, accounts = {}, partitions}: ClusterConfig['slurm']): Map<string, Settings> {
  const accountsHaveLimits = Object.values(accounts).some(({limits = {}}) => Object.keys(limits).length > 0);
  const names = [
    ...Object.keys(qos),
    ...partitions.flatMap((each) => each.qos ?? []),
    ...(accountsHaveLimits ? ['normal'] : []),
  ];
  return new Map(
    names.map((name) => {
      const keys = Object.keys(qos[name] ?? {});
      const hasLimits = accountsHaveLimits || keys.some((key) => /^(Max|Min|Grp)/i.test(key));
      const denies = hasLimits && !keys.some((key) => /^Flags/i.test(key));
      return [name, {...qos[name], ...(denies && {'Flags+': 'DenyOnLimit'})}];
    }),
  );
}
