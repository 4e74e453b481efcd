import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { summarize } from '../../src/jail/doctor.ts';
import { checkGit, checkVolume } from '../../src/jail/surroundings.ts';

it.each([
  ['git version 2.39.4', 0, /^✓.*The jail works\.$/s],
  ['git version 2.100.0 (Apple Git-154)', 0, /^✓/],
  ['git version 2.34.1', 0, /^!.*found: 2\.34\.1.*security fixes.*The jail works\.$/s],
  ['', 2, /^✗.*1 of 1 checks failed.*install git$/s],
])('doctor, if git prints "%s", exits with %i', (printed, exitCode, text) => {
  const summary = summarize([checkGit(printed)]);
  expect([summary.exitCode, summary.lines.join('\n')]).toEqual([exitCode, expect.stringMatching(text)]);
});

it('the manual names the version of git that doctor wants', () => {
  const page = readFileSync(join(toolRoot(), 'docs/for-teachers/what-you-need.md'), 'utf8');
  expect(page).toContain(/[\d.]{5,}/.exec(checkGit('').what)[0]);
});

it("doctor fails if the container's volume is gone, and names the setting", () => {
  const course = '51 40 0:44 /course /teaching/course rw - virtiofs host rw\n';
  const volume =
    '52 51 254:1 /volumes/course_modules/_data /teaching/course/node_modules rw - ext4 /dev/vda1 rw\n';
  expect(summarize([checkVolume(course + volume)]).exitCode).toBe(0);
  const { exitCode, lines } = summarize([checkVolume(course)]);
  expect([exitCode, lines.at(-1)]).toEqual([2, expect.stringContaining('Docker VMM')]);
});
