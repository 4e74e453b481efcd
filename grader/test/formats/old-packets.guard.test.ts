/** Packets of version 1 asked about faults in scenarios that no lab has any more. */
import { join } from 'node:path';
import { formatTrace } from 'harness/trace';
import { expect, it } from 'vitest';
import { readPacket } from '../../src/term/exam/saved-packet.ts';
import { runCommand } from '../run-command.ts';
import { unpack } from './releases.ts';

it('prints the stored steps of each question about a scenario, and says that they are no new run', async () => {
  const { term } = unpack(1);
  const { questions } = readPacket(join(term, 'oral/lab4/south/cyd.json'));
  const scenarios = [...questions.entries()].filter(([, { run }]) => run?.scenario.startsWith('oral-'));
  expect(scenarios).toHaveLength(4);
  for (const [index, { run }] of scenarios) {
    const line = `oral replay lab4/south/cyd --question ${index + 1} --private .`;
    expect(await runCommand(term, ...line.split(' '))).toEqual({
      exitCode: 0,
      stderr: expect.stringContaining('from the packet, not from a new run'),
      stdout: expect.stringContaining(formatTrace(run.trace).join('\n')),
    });
  }
});
