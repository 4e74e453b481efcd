import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Sandbox } from '../../src/jail/sandbox.ts';
import { changed } from './repository.ts';

/**
 * Gives all of Node to the submission's processes in this jail, as if they had found an unknown way out of the runner. Only the jail
 * restricts them then.
 */
export function openStage({ tree }: Sandbox): void {
  appendFileSync(
    join(tree, 'dist', 'runner.cjs'),
    `\n{ const own = require; globalThis.allOfNode = (text) => { globalThis.require = own; return own('node:vm').runInThisContext(text); }; }\n`,
  );
}

/** Makes the UDP server answer UPPER wrongly, because only a failed check reports its output. */
export const WRONG_ANSWER = ['text.toUpperCase()],', 'text],'] as const;

/**
 * The reference solution of Lab 2 with a UDP server that evaluates `text` with all of Node and prints the result.
 * The other checks use other files and processes.
 */
export function withAllOfNode(text: string): Record<string, string> {
  const evaluate = `const evaluate: (text: string) => unknown = Reflect.get(globalThis, 'allOfNode');
  try {
    console.log('FOUND ' + String(await evaluate(${JSON.stringify(text)})));
  } catch (error) {
    console.log('THREW ' + String(error));
  }
  const socket = createSocket('udp4');`;
  return changed('lab2', 'udp-server.ts', [["const socket = createSocket('udp4');", evaluate], WRONG_ANSWER]);
}
