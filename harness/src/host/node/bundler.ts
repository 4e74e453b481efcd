/** The native esbuild, and the files that it needs. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { builtFile } from '../../load/source/installation.ts';
import type { Bundler } from '../contract.ts';

export { build, stop } from 'esbuild';

export const studentModule: Bundler['studentModule'] = () => readFileSync(builtFile('student.js'), 'utf8');

export const sourceUrl: Bundler['sourceUrl'] = (folder, path) => pathToFileURL(resolve(folder, path)).href;
