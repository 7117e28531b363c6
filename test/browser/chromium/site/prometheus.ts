// A Prometheus for the charts: smooth made-up lines, one of them with a gap as after a lost controller.

import {createServer} from 'node:http';
import type {AddressInfo} from 'node:net';

export async function startPrometheus(): Promise<{readonly url: string; readonly close: () => Promise<void>}> {
  const server = createServer((request, response) => {
    const asked = new URL(request.url ?? '', 'http://localhost').searchParams;
    const [start, end, step] = ['start', 'end', 'step'].map((name) => Number(asked.get(name)));
    const {label, names} = seriesOf(asked.get('query') ?? '');
    const result = names.map((name, line) => ({metric: {[label]: name}, values: wave(start, end, step, line)}));
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({status: 'success', data: {resultType: 'matrix', result}}));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const {port} = server.address() as AddressInfo;
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return {url: `http://127.0.0.1:${port}`, close};
}

function seriesOf(query: string): {readonly label: string; readonly names: readonly string[]} {
  if (/slurm_(jobs|nodes)/.test(query)) return {label: 'state', names: ['RUNNING', 'PENDING']};
  if (query.includes('hpcha_tolerance')) return {label: 'service', names: ['cluster', 'mariadb', 'slurm']};
  return {label: 'controller', names: ['server1', 'server2', 'server3']};
}

function wave(from = 0, to = 0, step = 15, line = 0): readonly (readonly [number, string])[] {
  const count = Math.floor((to - from) / step);
  return Array.from({length: count}, (_each, index) => {
    const value = 2 + line + Math.sin(index / (9 + line * 3)) * (1 + line / 2);
    return [from + index * step, value.toFixed(2)] as const;
  }).filter((_point, index) => line !== 0 || index < count * 0.55 || index > count * 0.65);
}
