// The HTTPS ports on which browsers reach the pages of apps.

export type PortRange = {readonly first: number; readonly last: number};

/** The keys of `web.apps` that decide the origin of a session. */
export type AppAddressing = {
  readonly port: number;
  readonly session_ports: PortRange;
  readonly domain?: string | undefined;
};

export const defaultSessionPorts: PortRange = {first: 8444, last: 8493};

/** With fewer ports, they are reused too soon. Each port is a listening socket in every nginx worker. */
export const sessionPortCount = {min: 10, max: 1000} as const;

/** The ranges that nginx listens on and that a firewall must allow. They do not overlap. */
export function appPortRanges({port, session_ports: range, domain}: AppAddressing): readonly PortRange[] {
  const shared = {first: port, last: port};
  if (domain !== undefined) return [shared];
  return range.first <= port && port <= range.last ? [range] : [shared, range];
}

export function appPortsOf(apps: AppAddressing): readonly number[] {
  return appPortRanges(apps).flatMap(({first, last}) => Array.from({length: last - first + 1}, (_, n) => first + n));
}

/** The ports that sessions get for themselves. There are none if sessions have host names. */
export function sessionPortsOf(apps: AppAddressing): readonly number[] {
  return appPortsOf(apps).filter((port) => port !== apps.port);
}

export function formatPortRange({first, last}: PortRange, separator = '-'): string {
  return first === last ? String(first) : `${first}${separator}${last}`;
}
