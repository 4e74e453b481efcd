import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { expectGenerated } from '../generate/advice.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('limits an unsafe submission, shows only known lines of it, and gives the reference solution all points', async () => {
  const { stdout, stderr, exitCode } = await runCommand(scratchFolder(), 'demo');
  expect(stderr).toBe('');
  expect(stdout).toContain('← wrong step');
  expect(stdout).toContain('100 of 100 points: passed');
  expect(stdout).toContain('points, limited to 60 until this is fixed');
  expect(stdout.match(/points: passed/g)).toHaveLength(1);
  expect(exitCode).toBe(0);

  const html = readFileSync(/browser: +(.*)/.exec(stdout)?.[1] ?? '', 'utf8');
  const page = JSON.parse(/<script[^>]*application\/json[^>]*>(.*?)<\/script>/s.exec(html)?.[1] ?? '');
  expect(page.explanation.picture.rows.length).toBeGreaterThan(0);
  expect([page.files, page.recording, page.states]).toEqual([{}, undefined, undefined]);
  const lines = page.explanation.chain.flatMap(({ lines }) => lines);
  // The terminal shows the main place last, and names each file once, above its lines.
  const quoted = [...stdout.matchAll(/([\w-]+\.ts):\d+.*\n((?:.+\n)+)/g)].flatMap(([, path, rows]) =>
    [...rows.matchAll(/(\d+) │/g)].map(([, line]) => `${path}:${line}`),
  );
  const shown = page.explanation.chain.toReversed().flatMap(({ lines }) => lines);
  expect(quoted).toEqual(shown.map(({ path, line }) => `${path}:${line}`));
  expect(stdout.match(/\d+ │/g)).toHaveLength(lines.length);
  // Before you update this file, check that the handout states each of its lines.
  await expectGenerated(
    join(toolRoot(), 'solutions-private/lab4-paxos/test/demo-lines.txt'),
    lines.map(({ code }) => `${code}\n`).join(''),
  );
});
