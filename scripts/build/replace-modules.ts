// An esbuild plugin that replaces optional packages with stubs, so that they are not looked up at run time.

import type {Plugin} from 'esbuild';

/** `modules` maps a package name to the source of its stub. */
export function replaceModules(modules: Readonly<Record<string, string>>): Plugin {
  return {
    name: 'replace-modules',
    setup(build) {
      const names = Object.keys(modules).map((name) => name.replace(/[^\w]/g, '\\$&'));
      build.onResolve({filter: new RegExp(`^(${names.join('|')})$`)}, ({path}) => ({path, namespace: 'replaced'}));
      build.onLoad({filter: /.*/, namespace: 'replaced'}, ({path}) => ({contents: modules[path] ?? '', loader: 'js'}));
    },
  };
}
