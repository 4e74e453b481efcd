/** Loaded before the command line or a judge, which would otherwise spend much of a short check compiling the same code again. */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, sep } from 'node:path';
import { cacheCompiledCode } from '../system/compiled-code.ts';

const dist = import.meta.dirname;
const [project] = dirname(dist).split(`${sep}node_modules${sep}`);
const packages = join(project || sep, 'node_modules');
// V8 runs cached code unchecked, so it is kept with the packages, not in the shared temporary folder.
const folder = join(packages, '.cache', 'ds-labs');
const PARSER = /[\\/]@?ts-morph[\\/](common[\\/])?dist[\\/]/;

if (existsSync(packages)) {
  // Node 22 and later.
  const enable: ((folder: string) => void) | undefined = Reflect.get(module, 'enableCompileCache');
  if (enable !== undefined) enable(folder);
  else cacheCompiledCode(folder, (file) => dirname(file) === dist || PARSER.test(file));
  // Node would save its cache only after the listeners, when a judge may have been killed.
  process.once('exit', () => Reflect.get(module, 'flushCompileCache')?.());
}
