/** Evaluates code in Node. */
import vm from 'node:vm';
import type { Scripts } from '../contract.ts';

export const runScript: Scripts['runScript'] = (code, filename) => vm.runInThisContext(code, { filename });

export const languageGlobals: Scripts['languageGlobals'] = () =>
  vm.runInNewContext('Object.getOwnPropertyNames(globalThis)');
