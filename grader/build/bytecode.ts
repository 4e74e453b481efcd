/**
 * Compiles the judge and TypeScript's parser for official grading, which would otherwise compile them in each process. V8 runs bytecode
 * unchecked, so it comes only from these processes, which see no submission and no check. It fits only this Node, so the package has none.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { NODE_OPTIONS } from '../src/jail/node-options.ts';
import { DIST, ROOT } from './bundle.ts';

const PARSE_SAMPLE = `const fromPackage = require('node:module').createRequire(require.resolve('ts-morph'));
const ts = fromPackage('@ts-morph/common/dist/typescript.js');
const text = require('node:fs').readFileSync('harness/src/load/watchdog.ts', 'utf8');
ts.createSourceFile('sample.ts', text, ts.ScriptTarget.Latest, true);`;

/** Needs the programs in dist/. The loader of bytecode relies on internals of Node 20. */
export function writeBytecode(): void {
  if (!process.version.startsWith('v20.')) return;
  // Options in the environment would change the bytecode.
  const options = { cwd: ROOT, env: { ...process.env, NODE_OPTIONS: '' } };
  execFileSync(process.execPath, [join(DIST, 'precompile-judge.cjs')], options);
  const hook = ['--require', join(DIST, 'precompile.cjs')];
  execFileSync(process.execPath, [...hook, ...NODE_OPTIONS, '--eval', PARSE_SAMPLE], options);
}
