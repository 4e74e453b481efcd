/** Starts judges as child processes. `programs/judge.ts` reads what these send. */
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { BARE_ENV, Child } from '../../system/child.ts';
import { editorDebuggerEnv } from '../../system/editor-debugger.ts';
import type { JudgeChannel, Judges } from '../contract.ts';
import { currentConfinement } from './confinement.ts';
import { nodeOptions } from './node-options.ts';

export const coreCount: Judges['coreCount'] = () => availableParallelism();

export const startJudge: Judges['startJudge'] = ({ inspect, heapMiB, program }) => {
  const editorEnv = inspect === undefined ? undefined : editorDebuggerEnv();
  const listens = inspect !== undefined && editorEnv === undefined;
  const debugging = listens ? [`--inspect-brk=${inspect}`] : [];
  // The jail has no cache, because a submission could write to it.
  const cache = resolve(program, '..', 'code-cache.cjs');
  const caching = inspect === undefined && existsSync(cache) ? ['--require', cache] : [];
  const node = [...(currentConfinement()?.judge ?? []), process.execPath];
  return new JudgeChild([...node, ...debugging, ...caching, ...nodeOptions(heapMiB), resolve(program)], {
    env: { ...BARE_ENV, ...editorEnv },
    // Node prints the address of the debugger there.
    ...(listens && { onStderr: (text) => process.stderr.write(text) }),
  });
};

class JudgeChild extends Child implements JudgeChannel {
  sendJob(job: object): void {
    const { launcher } = currentConfinement() ?? {};
    this.send({ ...job, ...(launcher && { launcher }) });
  }

  sendId(id: string | undefined): void {
    this.write(`${id ?? ''}\n`);
  }
}
