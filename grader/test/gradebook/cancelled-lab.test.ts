import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { A, CASES, course, NOW, ON_TIME, result, rows, termIn, termWith } from '../remedies/cases.ts';
import { runCommand } from '../run-command.ts';
import { COURSE } from './doubt.ts';
import { writeInto } from './folders.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const [{ weight: _, ...lab3 }, lab4] = COURSE.labs.map((lab) => ({ ...lab, work: 'group' }));
const DELETED = course({ labs: [lab4] });
const PRACTICE = course({ labs: [{ ...lab3, grading: 'practice' }, lab4] });

const RECORDS = {
  'adjustments.csv': {
    'adjustments.csv':
      'id,login,lab,kind,value,reason,by,at\na1,ada,lab3,points,-5,why,ta,2020-03-01\na2,ada,,revoke,a1,why,ta,2020-03-02\n',
  },
  'extensions.csv': { 'extensions.csv': 'lab,login,until,reason\n3,ada,2020-02-09T12:00,ill\n' },
  'exemptions.csv': { 'exemptions.csv': 'lab,login,reason\nLab 3,ada,abroad\n' },
  'groups.csv': { 'groups.csv': 'lab,group,login\n3,ada,ada\n' },
  'choices.csv': { 'choices.csv': `lab,owner,commit,reason\n3,ada,${A},why\n` },
  'confirmations.csv': { 'confirmations.csv': 'lab,login,anomaly,reason,by,at\n3,ada,x,why,ta,2020-03-01\n' },
  'repositories.csv': { 'repositories.csv': 'lab,owner,repository\n3,ada,other\n' },
  'submissions.csv': rows(`3,ada,clones/ada,${A},${ON_TIME},push,0`),
  'results/lab3': result(),
  'releases.jsonl': CASES['vanished-score'],
};
const { 'releases.jsonl': released, ...unreleased } = RECORDS;
const ALL = Object.assign({}, ...Object.values(unreleased));

it.each([...Object.entries(RECORDS), ['groups.csv', ALL]])(
  'gives one error with the way out if %s names a deleted lab',
  async (place, files) => {
    const folder = termWith({ ...files, ...DELETED });
    const { exitCode, stderr } = await runCommand(folder, 'report', '--private', folder);
    const errors = stderr.slice(stderr.indexOf('has errors:')).trim().split('\n').slice(1);
    expect([exitCode, errors]).toEqual([2, [expect.stringContaining(`  ${place}`)]]);
    expect(errors[0]).toMatch(/"lab3" is not a lab in course\.json.*"grading": "practice" and no "weight"/);
  },
);

it('leaves a cancelled lab out of the grade once it is a practice lab', () => {
  const folder = termWith({ ...ALL, ...released, ...result({ lab: 'lab4', points: 90 }), ...PRACTICE });
  rmSync(join(folder, 'exemptions.csv'));
  expect(termIn(folder).students[0].grades.grade.grade.toDecimal()).toBe('90');
});

it('ignores what the tool has only seen of a deleted lab', async () => {
  const folder = termWith({ ...result({ lab: 'lab4' }), ...DELETED });
  for (const kind of [
    'missing-repository',
    'unassigned-upload',
    'regrade-request',
    'similar-code',
    'failed-by-days',
  ])
    for (const [name, text] of Object.entries(CASES[kind]))
      if (/^(collected|uploads|regrade-requests)\.json|^similarity|^seen/.test(name))
        writeInto(folder, { [name]: text });
  expect(await runCommand(folder, 'report', '--private', folder)).toMatchObject({ exitCode: 0, stderr: '' });
});
