// Messages about undefined and malformed variables. An undefined variable is an error only if an enabled service needs
// it.

import type {ServiceId} from '../../base/core/service.ts';
import {t} from '../../base/text/phrases.ts';
import type {ConfigMessage, KeyPath} from './message.ts';
import {keyName} from './message.ts';
import {nearestVariable} from './nearest.ts';
import type {UndefinedVariable} from './substitute.ts';
import type {YamlSource} from './yaml-source.ts';
import {messageAt} from './yaml-source.ts';

const serviceOfSection: Readonly<Record<string, ServiceId>> = {
  database: 'mariadb',
  redis: 'redis',
  web: 'web',
  slurm: 'slurm',
  storage: 'glusterfs',
};

/** Each message names the variable and the key that uses it, and suggests a similar variable that is defined. */
export function undefinedVariableMessages(
  missing: readonly UndefinedVariable[],
  unreadable: readonly KeyPath[],
  source: YamlSource,
): readonly ConfigMessage[] {
  // These variables already have a message of their own.
  const faulty = new Set([...missing.map(({path}) => path), ...unreadable].map(keyName));
  const section = at(source.value, 'environment');
  const defined = typeof section === 'object' && section !== null ? Object.keys(section) : [];
  return missing.flatMap(({path, name}) => {
    if (path[0] === 'environment') {
      const hint = t('the environment section can refer only to shell variables: export {name}, or use {default}', {
        name,
        default: `\${${name}:-default}`,
      });
      return [messageAt(source, path, 'error', t('the variable {name} is not defined', {name}), hint)];
    }
    const own = ['environment', name];
    if (faulty.has(keyName(own))) return [];
    const service = serviceOfSection[String(path[0])];
    const wanted = service === undefined || isEnabledAnywhere(source.value, service);
    if (defined.includes(name)) {
      const hint = t('set a value for {name} here, or export it in the shell', {name});
      return [messageAt(source, own, wanted ? 'error' : 'warning', t('the variable {name} is empty', {name}), hint)];
    }
    const near = nearestVariable(name, defined);
    const hint =
      near !== undefined
        ? t('define {name} under environment:, or use {near}, which is defined', {name, near: `\${${near}}`})
        : defined.length === 0
          ? t('define {name} under environment: (the file has no environment: section)', {name})
          : t('define {name} under environment: (currently defined: {names})', {name, names: defined.join(', ')});
    const what = wanted
      ? t('the variable {name} is not defined', {name})
      : t('the variable {name} is not defined; it is not needed while {service} is disabled', {name, service});
    return [messageAt(source, path, wanted ? 'error' : 'warning', what, hint)];
  });
}

/** The value is not quoted, because it may be a password with a dollar sign. */
export function unreadableVariableMessages(paths: readonly KeyPath[], source: YamlSource): readonly ConfigMessage[] {
  const what = t('invalid variable reference');
  const hint = t('use {plain} or {withDefault}; write $$ for a literal dollar sign', {
    plain: '${NAME}',
    withDefault: '${NAME:-default}',
  });
  return paths.map((path) => messageAt(source, path, 'error', what, hint));
}

/**
 * Read from the raw tree, because the file may not be valid yet. A service that is not mentioned is enabled by default.
 */
function isEnabledAnywhere(tree: unknown, service: ServiceId): boolean {
  const controllers = at(at(tree, 'nodes'), 'controllers');
  if (!Array.isArray(controllers)) return true;
  return controllers.some((controller: unknown) => at(at(controller, 'services'), service) !== false);
}

function at(node: unknown, key: string): unknown {
  return typeof node === 'object' && node !== null ? Reflect.get(node, key) : undefined;
}
