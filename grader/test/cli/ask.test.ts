import { PassThrough } from 'node:stream';
import { afterEach, expect, it, vi } from 'vitest';
import { askInTerminal } from '../../src/cli/staff/ask.ts';

afterEach(() => vi.restoreAllMocks());

function fakeTerminal() {
  const [input, output] = [0, 1].map(() => Object.assign(new PassThrough(), { isTTY: true }));
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(input as never);
  vi.spyOn(process, 'stdout', 'get').mockReturnValue(output as never);
  vi.spyOn(console, 'log').mockImplementation(() => {});
  return input;
}

it.each([
  ['yes', 'Yes \r', true, []],
  ['no', 'n\r', false, []],
  ['Enter', '\r', undefined, []],
  ['Ctrl+D', '\x04', undefined, []],
  ['Ctrl+C', '\x03\r', undefined, [[process.pid, 'SIGINT']]],
])('takes %s at a question', async (_, keys, isAgreed, signals) => {
  const input = fakeTerminal();
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true);
  const answer = askInTerminal('Release?');
  input.write(keys);
  expect([await answer, kill.mock.calls]).toEqual([isAgreed, signals]);
});
