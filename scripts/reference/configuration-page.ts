// docs/reference/configuration.md: every configuration key, from the JSON Schema that `config schema` prints.

import {alternatives, jsonSchema, property} from '../../src/engine/config/known-keys.ts';
import {code, page, prose, table} from './markdown.ts';

export type ConfigurationKey = {
  /** `[]` stands for an item of a list, and `NAME` for a key that the operator chooses. */
  readonly path: string;
  readonly schema: unknown;
  readonly isRequired: boolean;
};

/** All keys below a schema node, each section before its own keys. */
export function configurationKeys(node: unknown = jsonSchema(), path = ''): readonly ConfigurationKey[] {
  return alternatives(node).flatMap((variant) => {
    const required = listAt(variant, 'required');
    const named = Object.entries(property(variant, 'properties') ?? {}).flatMap(([name, schema]) => {
      const key = {path: path === '' ? name : `${path}.${name}`, schema, isRequired: required.includes(name)};
      return [key, ...configurationKeys(schema, key.path)];
    });
    const below = (keyword: string, suffix: string): readonly ConfigurationKey[] => {
      const schema = property(variant, keyword);
      return typeof schema === 'object' ? configurationKeys(schema, `${path}${suffix}`) : [];
    };
    return [...named, ...below('items', '[]'), ...below('additionalProperties', '.NAME')];
  });
}

const introduction = `hpcha-tui reads one YAML file, \`my_multihead_cluster.yaml\`. It uses the file given with \`--config\`, or searches the
current directory, \`~/.config/hpcha\` and \`/etc/hpcha\`, in this order. \`hpcha-tui config init\` creates an example,
\`hpcha-tui config check\` validates the file, and \`hpcha-tui setup\` applies it.

- The file contains passwords, so it must not be accessible to other users (mode 0600).
- Any text value may refer to a variable as \`\${NAME}\` or \`\${NAME:-default}\`. Write \`$$\` for a literal dollar sign.
- A local file is a file on the host that runs hpcha-tui. Its path is resolved from the directory of the configuration file.
- In the tables, \`[]\` stands for each item of a list, and \`NAME\` for a name that you choose.
- A required key is required only if its section is present. Where the default is computed, the description states it.`;

export function configurationPage(): string {
  // The ssh section of a host has the keys of the top-level one, which are listed only once.
  const keys = configurationKeys().filter(({path}) => !/^nodes\..*\.ssh\./.test(path));
  const sections = Map.groupBy(keys, ({path}) => path.split(/[.[]/)[0] ?? '');
  return page('Configuration reference', [
    introduction,
    `Sections: ${[...sections.keys()].map((name) => `[${code(name)}](#${name})`).join(', ')}.`,
    ...[...sections].flatMap(([name, sectionKeys]) => [
      `## ${name}`,
      table(['Key', 'Type', 'Default', 'Description'], sectionKeys.map(row)),
    ]),
  ]);
}

function row(key: ConfigurationKey): readonly string[] {
  return [code(key.path), typeText(key.schema), defaultText(key), prose(String(property(key.schema, 'description')))];
}

function defaultText({schema, isRequired}: ConfigurationKey): string {
  if (isRequired) return 'required';
  const value = property(schema, 'default');
  // The defaults of a section, or of a list of sections, are in the rows of its keys.
  if (value === undefined || [value].flat().some((item) => typeof item === 'object')) return '';
  return code(Array.isArray(value) ? `[${value.join(', ')}]` : String(value));
}

function typeText(schema: unknown): string {
  const variants = alternatives(schema);
  if (variants.length > 1) return [...new Set(variants.map(typeText))].join(' or ');
  const constant = property(schema, 'const');
  const choices = constant === undefined ? listAt(schema, 'enum') : [constant];
  if (choices.length > 0) return choices.map((choice) => code(String(choice))).join(', ');
  const type = [property(schema, 'type')].flat().join(' or ');
  if (type === 'array') return `list of ${typeText(property(schema, 'items')).replace('section', 'sections')}`;
  if (type === 'object') return property(schema, 'properties') === undefined ? mapText(schema) : 'section';
  if (property(schema, 'format') === 'ipv4') return 'IPv4 address';
  return `${type}${rangeText(schema)}`;
}

function mapText(schema: unknown): string {
  const names = listAt(property(schema, 'propertyNames'), 'enum');
  return names.length === 0 ? 'map' : `map with the keys ${names.map((name) => code(String(name))).join(', ')}`;
}

/** zod gives every integer the bounds of JavaScript's safe integers, which are not worth printing. */
function rangeText(schema: unknown): string {
  const bound = (keyword: string, sign: string): readonly string[] => {
    const value = property(schema, keyword);
    return typeof value === 'number' && Math.abs(value) < Number.MAX_SAFE_INTEGER ? [`${sign} ${value}`] : [];
  };
  const bounds = [...bound('minimum', '≥'), ...bound('exclusiveMinimum', '>'), ...bound('maximum', '≤')];
  return bounds.length === 0 ? '' : ` (${bounds.join(', ')})`;
}

function listAt(schema: unknown, keyword: string): readonly unknown[] {
  const value = property(schema, keyword);
  return Array.isArray(value) ? value : [];
}
