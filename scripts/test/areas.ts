// Divides the product's files into areas, so that a long shard can declare what it covers (scripts/test/coverage.ts).

/**
 * The first pattern that matches a path decides. Every file of the product must match one. The paths are written
 * without the directories that only group others, so `src/core` stands for `src/base/core`.
 */
const patterns = {
  /** Labs show nothing about these files that `npm test` does not. */
  withoutLab: /^(src\/(text|findings|launch|keys)\/|src\/cli\/(help|replay)\/|src\/[^/]+$|bin\/)/,
  supervisor: /^src\/(supervisor\/|(core|cluster)\/slurm-lease)/,
  slurm: /^(src\/(actions|probes)|templates|programs)\/slurm\/|^src\/(workload\/|(cluster|config)\/slurm)/,
  galera:
    /^(src\/(actions|probes)|templates|programs)\/mariadb\/|^src\/(galera-|(cluster|core|monitor)\/.*(galera|mariadb))/,
  volume:
    /^(src\/(actions|probes)|templates|programs)\/glusterfs\/|^src\/(bricks\/|disks\/|(cluster|core|config)\/.*(gluster|brick))/,
  redis: /^(src\/(actions|probes)|templates|programs)\/redis\/|^src\/(cluster|core)\/.*redis/,
  vip: /^(src\/(actions|probes)|templates|programs)\/keepalived\/|^src\/cluster\/keepalived/,
  software: /^(src\/actions|templates|programs)\/software\//,
  siteStorage: /^(src\/actions|templates|programs)\/storage\//,
  pages: /^(browser|src\/portal\/pages)\//,
  apps: /^(src\/portal|programs)\/apps\//,
  signIn: /^src\/portal\/(auth|session)\//,
  alerts: /^src\/portal\/alerts\//,
  portal: /^src\/portal\/|^(src\/(actions|probes)|templates|programs)\/web\//,
  health: /^(src\/actions|templates|programs)\/health\/|^src\/(monitor\/)?user-checks\//,
  backup: /^(src\/(actions\/archive|backup)|(templates|programs)\/backup)\//,
  members: /^(src\/actions|programs)\/members\/|^src\/cli\/node/,
  upgrade: /^(src\/actions|programs)\/upgrade\//,
  revisions: /^(src\/(actions|config|operate)|programs)\/revisions\/|^(src|templates)\/catch-up\//,
  rotate: /^(src\/actions|programs)\/rotate\/|^src\/cli\/rotate/,
  uninstall: /^(src\/actions|programs)\/uninstall\/|^src\/cli\/uninstall/,
  adopt: /^(src\/(actions\/adopt|discover)|programs\/adopt)\//,
  power: /^src\/(actions\/power\/|cli\/power|transport\/.*bmc)/,
  drills: /^(src\/(actions\/drill|(runner|core)\/drill\/)|programs\/drill\/)/,
  selfTest: /^src\/actions\/(test|verify)/,
  maintenance: /^src\/(actions|cli)\/(maintenance|drain|stop|start-part|degraded-start|can-stop)/,
  people: /^(src\/actions|templates|programs)\/people\/|^src\/cli\/(user|host-accounts)/,
  hosts: /^(src\/(actions|probes)\/host|templates\/prepare|programs\/(host|packages)|src\/bundle)\//,
  ansible: /^src\/ansible\//,
  console: /^src\/(views|state|report|cli\/console)\//,
  diagnosis: /^(src\/(probes|monitor|incidents|cluster|doctor)|programs\/doctor)\//,
  chaos: /^(src|programs)\/lab\/chaos/,
  lab: /^(src|programs)\/lab\//,
  runner: /^(src\/(runner|transport|operate|peer|system)|programs\/(runner|transport|agent|lock))\//,
  setup: /^(src\/(actions|config|core|cli)|templates\/config|compat)\//,
} satisfies Record<string, RegExp>;

export type Area = keyof typeof patterns;

const isArea = (name: string): name is Area => name in patterns;
export const areas: readonly Area[] = Object.keys(patterns).filter(isArea);

/** Returns undefined for a file that is no part of the product, such as a page of the manual. */
export function areaOf(path: string): Area | undefined {
  const ungrouped = path.replace(/^src\/(base|engine|terminal|controller)\//, 'src/');
  return areas.find((area) => patterns[area].test(ungrouped));
}
