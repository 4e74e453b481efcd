import { runScript } from '#host/scripts';
import { type Body, type CheckSpec, setRegistrar } from './lab-test.ts';

export interface LoadedChecks {
  readonly bodies: ReadonlyMap<string, Body<unknown>>;
  /** The ids of all declarations in order, duplicates included. */
  readonly declared: string[];
  /** What the check files state about their scored checks. */
  readonly specs: (CheckSpec & { readonly id: string })[];
}

/** Runs bundled check files, which declare their checks. Of duplicate checks, the first one counts. */
export function loadChecks(
  checks: readonly BundledFile[],
  author: object,
  onDeclared?: (id: string) => void,
): LoadedChecks {
  const bodies = new Map<string, Body<unknown>>();
  const declared: string[] = [];
  const specs: LoadedChecks['specs'] = [];
  setRegistrar((id, body, spec) => {
    declared.push(id);
    onDeclared?.(id);
    if (!bodies.has(id)) bodies.set(id, body);
    if (spec !== undefined) specs.push({ id, ...spec });
  });
  for (const file of checks) loadBundledFile(file, author);
  return { bodies, declared, specs };
}

/** A file of a lab, bundled as CommonJS. */
export interface BundledFile {
  readonly name: string;
  readonly code: string;
}

type CommonJs = (require: (specifier: string) => object, module: object, exports: object) => void;

/** Runs a file of a lab and returns its exports. `author` is the module `harness/author`. */
export function loadBundledFile({ name, code }: BundledFile, author: object): object {
  const run = runScript(`(function (require, module, exports) {${code}\n})`, name) as CommonJs;
  const module = { exports: {} };
  const require = (specifier: string) => {
    if (specifier === 'harness/author') return author;
    throw new Error(`${name} imports ${specifier}. It may import only harness/author and files of its lab.`);
  };
  run(require, module, module.exports);
  return module.exports;
}
