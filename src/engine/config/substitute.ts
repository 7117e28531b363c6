// Substitutes ${VARIABLE} and ${VARIABLE:-default}. The process environment overrides the file's environment section.

import type {KeyPath} from './message.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

export type UndefinedVariable = {readonly path: KeyPath; readonly name: string};

export type Substituted = {
  /** The tree with all variables substituted. A key whose value cannot be substituted is omitted. */
  readonly value: unknown;
  readonly undefinedVariables: readonly UndefinedVariable[];
  /** The paths of malformed references. Taken literally, such text could become a password. */
  readonly unreadable: readonly KeyPath[];
};

/**
 * The last alternative matches a malformed reference, such as one with a hyphen in its name, `:?` or no closing brace.
 */
const pattern = /\$\$|\$\{([A-Za-z_][A-Za-z0-9_]*)(?::-([^}]*))?\}|\$\{/g;
const withoutBraces = /^\$[A-Za-z_][A-Za-z0-9_]*$/;

/**
 * Substitutes in every string of a file. `$$` is a literal dollar sign. As in a shell, a default applies if the
 * variable is unset or empty. The `environment` section is processed first and can refer only to the process
 * environment.
 */
export function substitute(file: object, real: Variables): Substituted {
  const undefinedVariables: UndefinedVariable[] = [];
  const unreadable: KeyPath[] = [];

  const walk = (node: unknown, path: KeyPath, own: Variables): unknown => {
    if (typeof node === 'string') {
      const {text, missing, readable} = fill(node, own, real);
      undefinedVariables.push(...missing.map((name) => ({path, name})));
      if (!readable) unreadable.push(path);
      return readable && missing.length === 0 ? text : undefined;
    }
    if (Array.isArray(node)) return node.map((inner, index) => walk(inner, [...path, index], own));
    if (typeof node !== 'object' || node === null) return node;
    const filled = Object.entries(node).map(([key, inner]) => [key, walk(inner, [...path, key], own)] as const);
    return Object.fromEntries(filled.filter(([, inner]) => inner !== undefined));
  };

  const {environment, ...others} = {environment: {}, ...file};
  const section = walk(environment, ['environment'], {});
  const value = {environment: section, ...asRecord(walk(others, [], variablesOf(section)))};
  return {value, undefinedVariables, unreadable};
}

type Filled = {readonly text: string; readonly missing: readonly string[]; readonly readable: boolean};

function fill(given: string, own: Variables, real: Variables): Filled {
  const missing: string[] = [];
  let readable = !withoutBraces.test(given);
  const text = given.replace(pattern, (match: string, name: string | undefined, fallback: string | undefined) => {
    if (match === '$$') return '$';
    // A nested variable is not supported, because its closing brace would end the default.
    if (name === undefined || fallback?.includes('${') === true) readable = false;
    else {
      const value = firstFilled(real[name], own[name]) ?? fallback;
      if (value !== undefined) return value;
      missing.push(name);
    }
    return '';
  });
  return {text, missing, readable};
}

function variablesOf(section: unknown): Variables {
  const scalars = Object.entries(asRecord(section)).filter(([, value]) => typeof value !== 'object');
  return Object.fromEntries(scalars.map(([key, value]) => [key, String(value)]));
}

function asRecord(node: unknown): object {
  return typeof node === 'object' && node !== null ? node : {};
}

/** The first value that is neither undefined nor empty. */
export function firstFilled(...values: readonly (string | undefined)[]): string | undefined {
  return values.find((value) => value !== undefined && value !== '');
}
