// Has modules of Node loaded where they are used: an ES module that imports them loads them all, and all that hangs on them, at its start.

import {createRequire, isBuiltin} from 'node:module';
import {relative} from 'node:path';
import type {Plugin} from 'esbuild';

const namespace = 'builtin';
const require = createRequire(import.meta.url);

/** Nothing but its call can be of use: no class, and nothing hangs on it as on `execFile` or `realpath`. */
function isPlainFunction(name: string, value: unknown): boolean {
  if (typeof value !== 'function' || !/^[a-z]/.test(name)) return false;
  return Reflect.ownKeys(value).every((key) => key === 'length' || key === 'name' || key === 'prototype');
}

/** Exports every member. Those that the importer does not use are dropped, and a function loads its module when it is called. */
function standIn(path: string): string {
  const module = `process.getBuiltinModule(${JSON.stringify(path)})`;
  const members = Object.entries(require(path)).filter(([name]) => /^[a-z_]\w*$/i.test(name) && name !== 'default');
  const exported = members.map(([name, value]) => {
    const member = isPlainFunction(name, value)
      ? `(...args) => (loaded ??= ${module}).${name}(...args)`
      : `/* @__PURE__ */ (() => ${module}.${name})()`;
    return `const _${name} = ${member}; export {_${name} as ${name}};`;
  });
  return [`let loaded; export default /* @__PURE__ */ ${module};`, ...exported].join('\n');
}

/**
 * `import … from 'node:http'` of a bundle stands at its top, whatever part of it needs that, and reads every export of the module, so that
 * even undici is loaded for its sake: 45 of 330 ms of a start. Asked for in the place of use, it costs nothing until then.
 */
export function lazyBuiltins(): Plugin {
  return {
    name: 'lazy-builtins',
    setup: (build) => {
      // An `import()` that stays is late enough.
      const untouched = build.initialOptions.splitting ? ['require-call', 'dynamic-import'] : ['require-call'];
      // One stand-in an importer: one that is shared becomes a chunk, and each chunk is a file to find and read.
      build.onResolve({filter: /^[a-z0-9_:/]+$/}, ({path, kind, importer}) =>
        isBuiltin(path) && !untouched.includes(kind)
          ? {
              path,
              namespace,
              suffix: `?${relative(build.initialOptions.absWorkingDir ?? '.', importer)}`,
              sideEffects: false,
            }
          : undefined,
      );
      const made = new Map<string, string>();
      build.onLoad({filter: /.*/, namespace}, ({path}) => {
        const contents = made.get(path) ?? standIn(path);
        made.set(path, contents);
        return {contents, loader: 'js'};
      });
    },
  };
}
