// Loads the program with the example of CONTRIBUTING.md#add-a-finding in its file, and prints where the finding shows.

import {readFileSync} from 'node:fs';
import {registerHooks} from 'node:module';

const guide = readFileSync(new URL('../../CONTRIBUTING.md', import.meta.url), 'utf8');
const [, file = '', example = ''] = /This record in `(.+?)`.*?```ts\n(.*?)```/s.exec(guide) ?? [];
const conditionImport = "import {onEachController} from '../conditions.ts';\n";

registerHooks({
  load(url, context, next) {
    const loaded = next(url, context);
    if (!url.endsWith(`/${file}`)) return loaded;
    const source = String(loaded.source).replace('defineFindings({', (start) => start + example);
    return {...loaded, source: source.includes('{onEachController') ? source : conditionImport + source};
  },
});

const {findingsReference} = await import('../../scripts/findings-reference/page.ts');
const {followsFrom} = await import('../../src/engine/incidents/consequences.ts');
const {judge} = await import('../../src/engine/monitor/judge.ts');
const {statusText} = await import('../../src/terminal/cli/status-text.ts');
const {recordedCluster} = await import('../support/recorded-cluster.ts');

const {config, snapshot} = await recordedCluster();
const host = Object.fromEntries(
  Object.entries(snapshot.hosts.host).map(([name, reading]) => [
    name,
    {...reading, value: {...reading.value, cpus: 8, load1: name === 'server2' ? 90 : 1}},
  ]),
);
const judgement = judge({snapshot: {...snapshot, hosts: {...snapshot.hosts, host}}, config, history: []});
const raised = judgement.findings.filter(({code}) => code === 'HostOverloaded');
const paint = {level: (_level, text) => text, dim: (text) => text, bold: (text) => text};

console.log(
  JSON.stringify({
    raised,
    verdict: judgement.services.host,
    english: statusText(judgement, {language: 'en', paint, all: false}),
    korean: statusText(judgement, {language: 'ko', paint, all: false}),
    followsGluster: raised.map((finding) => followsFrom({service: 'glusterfs', host: 'server2'}, finding)),
    reference: /### HostOverloaded[^#]*/.exec(findingsReference('en'))?.[0],
  }),
);
