// The health checks of the compute nodes (docs/operate/node-health.md).

export const nodeCheckNames = [
  'network',
  'mounts',
  'cpus',
  'memory',
  'gpus',
  'clock',
  'munge',
  'account',
  'scratch',
  'link',
  'steps',
  'scripts',
  'fence',
] as const;

/** A node is resumed automatically only while its drain reason starts with this text. */
export const healthReasonPrefix = 'hpcha health: ';

export const defaultMaxDrainedPercent = 20;

export const defaultMaxPrologSeconds = 300;
