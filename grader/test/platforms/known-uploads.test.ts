import { create } from 'tar';
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith, writeInto } from '../gradebook/folders.ts';
import { DownloadTerm, worksheet, zip } from './download-term.ts';

afterEach(() => vi.useRealTimers());

const ADA = 'Ada Alder_1_assignsubmission_file';
const sheetAt = (time) => worksheet([1, 'Ada Alder', '', time]);
const timesOf = (term) => term.lab('ada').work.pushes.map(({ submittedAt }) => submittedAt);
const tarball = () => create({ cwd: folderWith({ 'a.ts': '100' }), gzip: true, sync: true }, ['a.ts']).read();

it.each([
  ['renames a file', { [`${ADA}_b.ts`]: '100' }, { [`${ADA}_a.ts`]: '100' }],
  [
    'moves a file in a zip',
    { [`${ADA}_my.zip`]: zip({ 'old/a.ts': '100' }) },
    { [`${ADA}_my.zip`]: zip({ 'a.ts': '100' }) },
  ],
])('collects an upload that only %s, from a download without folders', async (_, first, second) => {
  const term = new DownloadTerm();
  await term.collect(first, sheetAt('2020-02-05 20:00'));
  await term.collect(second, sheetAt('2020-02-06 20:00'));
  expect([term.outcome()[0], timesOf(term)]).toEqual([100, ['2020-02-05T19:00:00Z', '2020-02-06T19:00:00Z']]);
});

it.each([
  ['notes-1.md', 'alderada_LATE_11_5_', () => 'Answers', undefined],
  [
    'my.tar.gz',
    'alderada_LATE_11_5_',
    tarball,
    'owner,submittedAt\nada,2020-02-07 20:00\nada,2020-02-10 20:00\n',
  ],
  ['my.tar.gz', `${ADA}/`, tarball, sheetAt('2020-02-07 20:00')],
])(
  'keeps the time of %s from %s, which an earlier version stored as it came',
  async (name, prefix, make, times) => {
    const [bytes, at, repository] = [make(), '2020-02-07T19:00:00Z', 'uploads/lab3/ada/aaaaaaaaaaaa'];
    const isLate = prefix.includes('LATE');
    const note = {
      ...{ lab: 'lab3', repository, key: 'old', uploader: 'ada', authors: ['ada'], times: [at], at },
      ...{ isTimeAssumed: false, fileId: isLate ? 5 : undefined, isLate, isDraft: false },
    };
    const term = new DownloadTerm();
    writeInto(term.folder, {
      [`${repository}/${name}`]: bytes,
      'uploads.json': JSON.stringify({ uploads: [note], recipients: [] }),
      'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,ada,${repository},,${at},staff,0\n`,
    });
    await term.collect({ [prefix + name]: bytes }, times);
    const notes = term.read('uploads.json');
    await term.collect({ [prefix + name]: bytes }, times);
    expect([timesOf(term), term.read('uploads.json')]).toEqual([[at, at], notes]);
    if (make === tarball) expect(term.outcome()[0]).toBe(100);
  },
);
