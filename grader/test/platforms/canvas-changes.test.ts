import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { readWritten } from '../../src/term/gradebook/facts/tables/written-grades.ts';
import { archive } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { personJson } from '../../src/term/report/person.ts';
import { folderWith, resultFiles, writeInto } from '../gradebook/folders.ts';
import { DownloadTerm } from './download-term.ts';

afterEach(() => vi.useRealTimers());

const adjustment = (kindAndValue) => ({
  'adjustments.csv': `id,login,lab,kind,value,reason,by,at\na1,bo,lab3,${kindAndValue},why,ta,2020-02-20T10:00:00Z\n`,
});

/** Ada and Bo share 80 points. Cy has 90, with a free slip day. */
async function released(files = {}) {
  const term = new DownloadTerm('lab3,pair,ada\nlab3,pair,bo\n', files);
  await term.collect(
    { 'pair_11_1_a.ts': '80', 'cedarcy_LATE_33_2_a.ts': '90' },
    'login,submittedAt\ncy,2020-02-07 10:00\n',
  );
  await term.run('release', '--lab', '3', '--by', 'ta');
  return term;
}

async function fill(term, [ada, bo, cy] = ['', '', ''], posting = '') {
  const input = folderWith({
    'in.csv': `Student,ID,Section,Lab 3 (503)\n,,,${posting}\n    Points Possible,,,100.00\nAda,11,A,${ada}\nBo,22,A,${bo}\nCy,33,A,${cy}\n`,
  });
  const { stdout, stderr } = await term.run('canvas', join(input, 'in.csv'), '--out', join(input, 'out.csv'));
  expect(stderr).toBe('');
  return stdout.split('\n').filter((line) => /^(differs|Warning):/.test(line));
}
const lines = (...patterns) => patterns.map((pattern) => expect.stringMatching(pattern));

it('names the settings before an import, and the changed grades after it', async () => {
  const term = await released(adjustment('points,-10'));
  const first = await fill(term);
  expect(first).toEqual(lines(/\(ada and bo\).*Individually/, /1 score \(cy\).*Late Policies/));
  const before = term.files();
  term.at('2020-03-02T12:00');
  expect(await fill(term)).toEqual(first);
  expect(await fill(term, ['70.00', '70.00', '81.00'])).toEqual([
    ...lines(/ada.*wrote 80.*has 70.00.*partner bo/, /cy.*wrote 90.*has 81.00.*Late Policies/),
    ...first,
  ]);
  expect(await fill(term, ['80.00', '70.00', '90.00'])).toEqual([]);
  expect(term.files()).toEqual(before);
});

it('notices a grade that reaches a partner who is held back', async () => {
  const term = await released(adjustment('misconduct,'));
  expect(await fill(term, ['', '', '90'])).toEqual(lines(/ada and bo/));
  expect(await fill(term, ['80', '80', '90'])).toEqual(lines(/bo.*wrote nothing.*has 80/));
});

it('merges, exports, archives and purges the written grades', async () => {
  const term = await released();
  expect(await fill(term, ['', '', '90'], 'Manual Posting')).toEqual(lines(/Post Grades/));
  expect(JSON.parse(personJson(term.book(), 'cy')).canvasGrades).toMatchObject([
    { lab: 'lab3', value: '90' },
  ]);
  expect(term.read('.gitattributes')).toContain('/canvas.jsonl merge=union');
  const ours = term.read('canvas.jsonl');
  const theirs = ours.replaceAll('2020-03-01', '2020-01-01').replaceAll('"80"', '"99"');
  for (const merged of [ours + theirs, theirs + ours]) {
    writeInto(term.folder, { 'canvas.jsonl': merged });
    expect(await fill(term, ['80', '80', '90'])).toEqual([]);
  }
  const plan = (before) => planPurge(term.folder, before, term.book().course);
  expect(plan('2020-01-02').rewritten.get('canvas.jsonl').text).toBe(ours);
  expect(plan('2021-01-01').paths).toContain('canvas.jsonl');
  expect(readWritten(archive(term.folder, '{}', join(term.folder, 'archive', 'a')).folder)).toHaveLength(6);
});

it('refuses an export again if its cells would erase a score that was filled into it', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_22_2_a.ts': '90' });
  await term.run('release', '--lab', '3', '--by', 'ta');
  const input = folderWith({
    'in.csv': `Student,ID,Section,Lab 3 (503),Lab 4 (504)\nPoints Possible,,,100,100\nAda,11,A,,\nBo,22,A,,\nCy,33,A,,\n`,
  });
  const run = () => term.run('canvas', join(input, 'in.csv'), '--out', join(input, 'out.csv'));
  writeInto(term.folder, resultFiles({ lab: 'lab4', owner: 'bo', at: '2020-02-01T10:00:00Z', points: 70 }));
  await term.run('release', '--lab', '4', '--by', 'ta');
  expect([(await run()).stderr, (await run()).stderr]).toEqual(['', '']);
  await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_LATE_22_3_a.ts': '95' });
  const { exitCode, stderr } = await run();
  expect([exitCode, stderr]).toEqual([2, expect.stringMatching(/bo, lab 3.*Export the gradebook again/s)]);
});
