// Samples the memory, CPU time and probe count of one controller's web services during a measurement.

import {webServices} from '../../../src/base/core/web/services.ts';
import type {Lab} from '../../../src/lab/handle.ts';
import {on} from './people.ts';

export type ServiceCost = {
  /** Peak MiB of the unit's cgroup (including its page cache; 0 if not accounted), and of the process. */
  readonly group: number;
  readonly resident: number;
  /** The private part of `resident`, without the shared executable. */
  readonly own: number;
  /** Percent of one CPU. */
  readonly cpu: number;
};

export type ProbeCounters = {
  /** Requests to the probe helper since the realtime service started. */
  readonly probes: number;
  readonly clients: number;
  readonly at: number;
};

const everySeconds = 10;

/** One shell on the controller samples all services. Running `systemctl` for each would add its own load. */
export async function watchServices(
  lab: Lab,
  host: string,
  seconds: number,
): Promise<ReadonlyMap<string, ServiceCost>> {
  const names = webServices.map(({name}) => name).join(' ');
  const rounds = Math.ceil(seconds / everySeconds) + 1;
  // On a host with cgroup v1 controllers, the v2 tree is one level deeper and has no memory accounting. One process per
  // round reads everything; a loop of small processes used 8 % of a CPU.
  const script = `root=/sys/fs/cgroup; [ -e $root/cgroup.procs ] || root=$root/unified; files=
  for s in ${names}; do
    pid=$(systemctl show -P MainPID hpcha-web@$s); group=$root$(systemctl show -P ControlGroup hpcha-web@$s)
    files="$files $s:/proc/$pid/status $s:$group/cpu.stat $s:$group/memory.current"; done
  for round in $(seq ${rounds}); do perl -MTime::HiRes=time -e '
    for (@ARGV) { my ($s, $path) = split /:/, $_, 2; open(my $file, "<", $path) or next; push @names, $s unless $of{$s};
      for (<$file>) { $of{$s}{$1} = $2 if /^(VmRSS:|RssAnon:|usage_usec)\\s+(\\d+)/; $of{$s}{group} = $1 if /^(\\d+)$/ } }
    printf "%s %.3f %d %d %d %d\\n", $_, time, map { $_ // 0 } @{$of{$_}}{"group", "VmRSS:", "RssAnon:", "usage_usec"} for @names' $files
  [ $round = ${rounds} ] || sleep ${everySeconds}; done`;
  const samples = (await on(lab, host, script))
    .trim()
    .split('\n')
    .map((line) => {
      const [name = '', at = '', group = '', resident = '', own = '', cpu = ''] = line.split(' ');
      return {
        name,
        at: Number(at),
        group: Number(group),
        resident: Number(resident),
        own: Number(own),
        cpu: Number(cpu),
      };
    });
  return new Map(
    webServices.map(({name}) => {
      const mine = samples.filter((sample) => sample.name === name);
      const [first, last] = [mine.at(0), mine.at(-1)];
      if (first === undefined || last === undefined) throw new Error(`${name} was not seen`);
      const most = (of: (sample: (typeof mine)[number]) => number): number => Math.max(...mine.map(of));
      return [
        name,
        {
          group: most((sample) => sample.group) / 2 ** 20,
          resident: most((sample) => sample.resident) / 1024,
          own: most((sample) => sample.own) / 1024,
          cpu: (last.cpu - first.cpu) / 1e4 / Math.max(1, last.at - first.at),
        },
      ] as const;
    }),
  );
}

/** Reads the counters from the controller's metrics service, as Prometheus does. */
export async function readProbeCounters(lab: Lab, host: string): Promise<ProbeCounters> {
  const path = '/api/monitoring/metrics';
  const command = `exec 3<>/dev/tcp/127.0.0.1/5003; printf 'GET ${path} HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3`;
  const text = await on(lab, host, `bash -c "${command.replaceAll('"', '\\"')}"`);
  const figure = (name: string): number => {
    const found = new RegExp(`^${name}(?:\\{[^}]*\\})? ([\\d.e+]+)$`, 'm').exec(text)?.[1];
    if (found === undefined) throw new Error(`${host} does not report ${name}`);
    return Number(found);
  };
  return {probes: figure('hpcha_live_looks_total'), clients: figure('hpcha_live_clients'), at: performance.now()};
}
