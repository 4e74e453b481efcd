/** An import of a given file from `skeletons/` gets its original, because a student may have changed or deleted the file there. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'esbuild';
import type { Inputs } from './inputs.ts';

const IN_STARTER_CODE = /^(.*\/)skeletons\/(lab\d+-[a-z0-9-]+)\/(.+)$/;

/** The given file that an import of the absolute path `target` means, if any. */
export function importedOriginal(
  target: string,
  inputs?: Inputs,
): { readonly path: string; readonly text: string } | undefined {
  const { root, folder, names } = parseImport(target);
  if (names.length === 0) return undefined;
  const file = join(root, 'labs', folder, 'given.json');
  inputs?.add(file);
  const texts = existsSync(file) ? readTexts(file) : {};
  for (const name of names) {
    const text = texts[name];
    if (typeof text === 'string') return { path: join(root, 'skeletons', folder, name), text };
  }
  return undefined;
}

export function givenFromOriginals(inputs?: Inputs): Plugin {
  return {
    name: 'given-from-originals',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
        try {
          const original = importedOriginal(resolve(resolveDir, path), inputs);
          return original && { path: original.path, pluginData: { original: original.text } };
        } catch (error) {
          // This way, the error has the place of the import.
          return { errors: [{ text: (error as Error).message }] };
        }
      });
      onLoad({ filter: /skeletons/ }, ({ pluginData }) =>
        pluginData?.original === undefined ? undefined : { contents: pluginData.original, loader: 'default' },
      );
    },
  };
}

/** For generating the originals. It takes any file of the solution, so its bundles must not be kept. */
export function givenFromSolution(inputs: Inputs): Plugin {
  return {
    name: 'given-from-solution',
    setup({ onResolve }) {
      onResolve({ filter: /^\./ }, ({ path, resolveDir }) => {
        const { root, folder, names } = parseImport(resolve(resolveDir, path));
        const found = names
          .map((name) => join(root, 'solutions-private', folder, 'solution', name))
          .find((file) => inputs.add(file) && statSync(file).isFile());
        return found === undefined ? undefined : { path: found };
      });
    },
  };
}

/** `names` has the files of the starter code that an import can mean, and is empty for other imports. */
function parseImport(target: string): { root: string; folder: string; names: string[] } {
  const [, root = '', folder = '', name] = IN_STARTER_CODE.exec(target.replaceAll('\\', '/')) ?? [];
  const names = name === undefined ? [] : [name, `${name.replace(/\.js$/, '')}.ts`, `${name}/index.ts`];
  return { root, folder, names };
}

function readTexts(file: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    throw new Error(`Can't read ${file}. Restore that file with git (staff: \`npm run skeletons\`).`);
  }
}
