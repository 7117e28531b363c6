// An esbuild plugin that loads Node's built-in modules on first use.
//
// A bundle hoists every `import … from 'node:http'` to its top, even if only one rare command needs it. Importing a
// built-in as an ES module also reads all its exports, which for node:http loads undici too. Without this plugin, each
// start of the single executable takes about 90 ms more CPU time.
//
// It uses only public interfaces. A name that Node no longer exports fails the build as a missing import.

import {createRequire, isBuiltin} from 'node:module';
import {relative} from 'node:path';
import type {Plugin} from 'esbuild';

const namespace = 'builtin';
const require = createRequire(import.meta.url);

/** Whether a forwarding function can replace the value. It cannot replace a class, or a function with properties. */
function isPlainFunction(name: string, value: unknown): boolean {
  if (typeof value !== 'function' || !/^[a-z]/.test(name)) return false;
  return Reflect.ownKeys(value).every((key) => key === 'length' || key === 'name' || key === 'prototype');
}

/**
 * Generates a module with the same exports as the built-in. esbuild drops those that the importer does not use. A plain
 * function loads the built-in when it is first called, and any other export when its importer is evaluated.
 */
function lazyModuleSource(path: string): string {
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

export function lazyBuiltins(): Plugin {
  return {
    name: 'lazy-builtins',
    setup: (build) => {
      // `require` is already lazy, and so is `import()` in a bundle that is split into chunks.
      const lazyImportKinds = build.initialOptions.splitting ? ['require-call', 'dynamic-import'] : ['require-call'];
      // Each importer gets its own stub. A shared one would become a chunk, which is one more file to load.
      build.onResolve({filter: /^[a-z0-9_:/]+$/}, ({path, kind, importer}) =>
        isBuiltin(path) && !lazyImportKinds.includes(kind)
          ? {
              path,
              namespace,
              suffix: `?${relative(build.initialOptions.absWorkingDir ?? '.', importer)}`,
              sideEffects: false,
            }
          : undefined,
      );
      const sources = new Map<string, string>();
      build.onLoad({filter: /.*/, namespace}, ({path}) => {
        const contents = sources.get(path) ?? lazyModuleSource(path);
        sources.set(path, contents);
        return {contents, loader: 'js'};
      });
    },
  };
}
