import { EventEmitter } from 'node:events';
import { afterEach, expect, it, vi } from 'vitest';
import { ProgressLine } from '../../../src/feedback/terminal/progress.ts';
import { WatchScreen } from '../../../src/feedback/terminal/watch-screen.ts';
import { terminalOf } from '../../../src/terminal-text.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['xterm', true],
  ['dumb', false],
])('progress and --watch with TERM=%s use escape sequences: %s', (name, hasEscapes) => {
  vi.stubEnv('TERM', name);
  vi.stubEnv('FORCE_COLOR', undefined);
  const written = [];
  const stream = Object.assign(new EventEmitter(), {
    isTTY: true,
    columns: 80,
    rows: 24,
    write: (text) => written.push(text),
  });
  const line = new ProgressLine(stream, stream, terminalOf(stream));
  line.take({ type: 'failing', stage: 'stage 1' });
  line.clear();
  const screen = new WatchScreen(stream);
  screen.show(() => 'the result');
  screen.showProgress('Checking');
  stream.emit('resize');
  expect(written.join('')).toMatch(/stage 1 fails.*the result/s);
  expect(written.join('').includes('\u001b')).toBe(hasEscapes);
});
