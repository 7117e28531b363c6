// Checks a YAML example of the manual with the real configuration loader.

import {parse, stringify} from 'yaml';
import {parseApp} from '../../../src/engine/config/app-schema.ts';
import {reviewConfig} from '../../../src/engine/config/load.ts';

type Mapping = Readonly<Record<string, unknown>>;

/** Most examples show only the keys to add. They are added to this file, as a reader would add them. */
const smallestCluster: Mapping = {
  cluster: {name: 'my-cluster'},
  environment: {DB_SLURM_PASSWORD: 'slurm-password'},
  nodes: {
    controllers: [1, 2, 3].map((number) => ({hostname: `server${number}`, ip_address: `192.168.1.10${number}`})),
    compute_nodes: [{hostname: 'node001', ip_address: '192.168.1.201', cpus: 16, memory: 64_000}],
  },
  network: {vip: '192.168.1.100'},
  database: {password: 'database-password'},
  redis: {password: 'redis-password'},
};

/** Returns the errors and warnings that a reader would get from the example. */
export function yamlProblems(example: string): readonly string[] {
  const value: unknown = parse(example);
  if (!isMapping(value)) return ['the example is not a mapping'];
  if ('script' in value) {
    const app = parseApp(Buffer.from(example));
    return 'fault' in app ? [app.fault] : [];
  }
  const isCompleteFile = 'cluster' in value && 'nodes' in value;
  const file = isCompleteFile ? example : stringify(merge(smallestCluster, value));
  const {messages, translation} = reviewConfig('example.yaml', file, {});
  // The reader replaces an example's passwords, and `config check` insists on that.
  const problems = messages
    .map(({key, what}) => `${key}: ${String(what)}`)
    .filter((text) => !text.includes('publicly known example value'));
  return translation === undefined ? problems : [...problems, 'the example uses keys of the shell scripts'];
}

/** Mappings are merged key by key. Any other value of the addition replaces that of the base. */
function merge(base: unknown, addition: unknown): unknown {
  if (!isMapping(base) || !isMapping(addition)) return addition;
  const merged = Object.entries(addition).map(([key, value]) => [key, merge(base[key], value)]);
  return {...base, ...Object.fromEntries(merged)};
}

function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
