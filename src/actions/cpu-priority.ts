// The CPU priority of a systemd unit.

const defaultWeight = 100;

/**
 * The unit settings for a nice value. Once any service has a CPUWeight, systemd gives every service its own CPU cgroup,
 * and a nice value ranks only the processes within one unit. A host without the CPU controller ignores the weight
 * instead. So both are set. As in the kernel, ten nice levels are about a factor of ten.
 */
export function cpuPrioritySettings(nice: number): readonly string[] {
  return [`Nice=${nice}`, `CPUWeight=${Math.round(defaultWeight * 10 ** (-nice / 10))}`];
}

/** The same settings as lines of a unit file. */
export function cpuPriority(nice: number): string {
  return cpuPrioritySettings(nice).join('\n');
}
