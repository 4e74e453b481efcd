/** Loaded before the command line or a judge, which would otherwise spend much of a short check compiling the same code again. */
import { existsSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, sep } from 'node:path';

const [project] = dirname(import.meta.dirname).split(`${sep}node_modules${sep}`);
const packages = join(project || sep, 'node_modules');
// V8 runs cached code unchecked, so it is kept with the packages, not in the shared temporary folder.
const folder = join(packages, '.cache', 'ds-labs');

if (existsSync(packages)) {
  // Node 20 has no such cache.
  Reflect.get(module, 'enableCompileCache')?.(folder);
  // Node would save its cache only after the listeners, when a judge may have been killed.
  process.once('exit', () => Reflect.get(module, 'flushCompileCache')?.());
}
