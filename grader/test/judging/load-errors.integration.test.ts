import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { checkSubmission } from '../../src/judging/check-submission.ts';
import { loadErrorsIn } from '../../src/term/status/personal/load-errors.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';

it.each([
  ['conflict markers', /^/, '<<<<<<< HEAD\n=======\n>>>>>>> work\n', /^mon-leader-detector.ts:1: /],
  ['a missing export', 'export class', 'class', /does not export MonLeaderDetector/],
  ['an error at the top', /^/, 'class A { static b = nowhere(); }\n', /^mon-leader-detector.ts:1: .*nowhere/],
  ['an error after loading', 'this.trusted = this.highest();', 'nowhere();', /^$/],
])('names only what keeps code from loading: %s', async (_, from, to, expected) => {
  const [lab, folder] = [readLab(3), scratchFolder()];
  cpSync(join(privateFolder(lab), 'solution'), folder, { recursive: true });
  const path = join(folder, 'mon-leader-detector.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  const { result } = await checkSubmission(lab, course2020, folder, {
    type: 'own-tests',
    ids: ['highest-leads'],
  });
  expect(result.points).toBe(0);
  expect(loadErrorsIn(result).join('\n')).toMatch(expected);
});
