import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import type { OnResolveResult, Plugin } from 'esbuild';
import { builtFile, toolRoot } from 'harness/runtime';
import type { Inputs } from './inputs.ts';

const PACKAGE = 'package';
/** Marks the plugin's own questions to esbuild's resolver. */
const DELEGATED = Symbol('delegated');

/** Resolves and records the imports of a lab. Packages come from the course, or else from the tool. */
export function labImports(inputs: Inputs): Plugin {
  return {
    name: 'lab-imports',
    setup({ onResolve, onLoad, resolve }) {
      onResolve({ filter: /^/ }, async ({ path, kind, resolveDir, pluginData }) => {
        if (pluginData === DELEGATED) return undefined;
        if (path === 'harness/author' || isBuiltin(path)) return { path, external: true };
        if (path === 'harness/student')
          return { path: `${path}.js`, namespace: PACKAGE, pluginData: builtFile('student.js') };
        const from = (folder: string) => resolve(path, { kind, resolveDir: folder, pluginData: DELEGATED });
        const isRelative = path.startsWith('.');
        let found = await from(resolveDir);
        if (found.errors.length > 0 && !isRelative) found = await from(toolRoot());
        const advice = path.includes('/skeletons/') ? '. For a given file, run `npm run skeletons`.' : '';
        if (found.errors.length > 0)
          return { errors: found.errors.map(({ text }) => ({ text: text + advice })) };
        inputs.add(found.path);
        // An import without an extension may mean another file once that is created.
        if (isRelative && join(resolveDir, path) !== found.path) inputs.add(dirname(join(resolveDir, path)));
        const isOfCourse = isRelative && pluginData !== PACKAGE;
        // Only the path, so that no package.json around the course changes how the file is compiled.
        return isOfCourse
          ? { path: found.path }
          : { ...inPackage(found.path), sideEffects: found.sideEffects };
      });
      onLoad({ filter: /^/, namespace: PACKAGE }, ({ pluginData: file }) => ({
        contents: readFileSync(file),
        loader: 'default',
        resolveDir: dirname(file),
        pluginData: PACKAGE,
      }));
    },
  };
}

/** Names a file after its package, since the place where that is installed must not appear in a bundle. */
function inPackage(file: string): OnResolveResult {
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
    const manifest = join(folder, 'package.json');
    const { name, version } = existsSync(manifest) ? JSON.parse(readFileSync(manifest, 'utf8')) : Object();
    if (name === undefined) continue;
    const path = `${name}@${version}${file.slice(folder.length).replaceAll('\\', '/')}`;
    return { path, namespace: PACKAGE, pluginData: realpathSync(file) };
  }
  return { errors: [{ text: `${file} is not in a package. Import it by a relative path.` }] };
}
