import { readFileSync, rmSync, symlinkSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { askInTerminal } from '../../../src/cli/staff/ask.ts';
import { listFiles } from '../../../src/files/list.ts';
import {
  formatUploads,
  isFromPlainFolder,
  readUploads,
} from '../../../src/term/gradebook/facts/tables/uploads.ts';
import { platformsIn } from '../../../src/term/gradebook/grades/age/platforms.ts';
import { folderWith, writeInto } from '../../gradebook/folders.ts';
import { oslo } from '../../gradebook/records.ts';
import { DownloadTerm, ROSTER, zip } from '../download-term.ts';

vi.mock('../../../src/cli/staff/ask.ts', () => ({ askInTerminal: vi.fn(), askLine: vi.fn() }));
const ask = vi.mocked(askInTerminal);
beforeEach(() => void ask.mockReset().mockResolvedValue(true));
afterEach(() => vi.useRealTimers());

const DUE = oslo('2020-02-06T23:59');
const FILE = 'evt-failure-detector.ts';
const GROUPS = 'lab3,Team Åsa,ada\nlab3,Team Åsa,bo\nlab3,south,cy\n';

/** A submission that `DownloadTerm` gives these points. */
const work = (under: string, points = 80) => ({ [`${under}a.ts`]: `${points}`, [`${under}${FILE}`]: 'code' });
const termWith = (groups = '', files = {}) => new DownloadTerm(groups, files).at('2020-02-08T12:00');
const timesOf = (term: DownloadTerm) =>
  term.book().work.flatMap(({ pushes }) => pushes.map(({ owner, submittedAt }) => [owner, submittedAt]));
const questions = () => ask.mock.calls.flatMap(([question]) => (/on time/.test(question) ? question : []));

async function collect(term: DownloadTerm, from: string | object, times?: string, command = ['collect']) {
  const folder = typeof from === 'string' ? from : folderWith({ ...from });
  const table = times && join(folderWith({ 'times.csv': times }), 'times.csv');
  const run = await term.run(
    ...command,
    '--lab',
    '3',
    '--from',
    folder,
    ...(table ? ['--times', table] : []),
  );
  term.gradeAll();
  return run;
}

/** Returns the error of a run that must leave the private folder as it is. */
async function refused(...[term, ...rest]: Parameters<typeof collect>): Promise<string> {
  const before = term.files();
  const { exitCode, stderr } = await collect(term, ...rest);
  expect([exitCode, term.files()]).toEqual([2, before]);
  return stderr;
}

it('takes times from --times, and asks once about the other work', async () => {
  const term = termWith();
  const folder = folderWith({
    ...work('ada/'),
    '2.zip': zip(work('', 70)),
    'cy/Thumbs.db': '',
    'notes.txt': '',
  });
  const times = 'login,submittedAt\nBo Birch,2020-02-07 08:00\n';
  const { exitCode, stdout } = await collect(term, folder, times);
  expect(exitCode).toBe(0);
  expect(stdout).toMatch(/6 February 2020 23:59\. .* new work of ada\.\nNot part of a submission: notes.txt/);
  expect(ask.mock.calls).toEqual([['Was all of it on time?', null]]);
  expect(timesOf(term)).toEqual([
    ['ada', DUE],
    ['bo', oslo('2020-02-07T08:00')],
  ]);
  expect(term.outcome()).toEqual([80, 70, undefined]);

  const before = term.files();
  await collect(term, folder, times);
  expect(term.files()).toEqual(before);
  await collect(term.at('2020-02-10T12:00'), folder);
  expect([questions().length, term.read('submissions.csv')]).toEqual([1, before['submissions.csv']]);
});

it.each([false, undefined])(
  'gives no time if the answer is %s, whatever the dates of the files',
  async (answer) => {
    ask.mockResolvedValue(answer);
    const term = termWith();
    const folder = folderWith({ ...work('ada/'), ...work('bo/') });
    for (const path of listFiles(folder)) utimesSync(join(folder, path), new Date(0), new Date(0));
    const { exitCode, stdout } = await collect(
      term,
      folder,
      'login,submittedAt\nada,2020-02-06 08:00\nbo,\n',
    );
    expect([exitCode, term.outcome()]).toEqual([1, [80, 'no-time', undefined]]);
    expect(stdout).toMatch(/new work of bo\.\n.*--times/);
    ask.mockResolvedValue(true);
    await collect(term, folder);
    expect(term.outcome()).toEqual([80, 80, undefined]);
  },
);

it('asks about added work, and needs a row for changed work', async () => {
  const term = termWith();
  const times = 'login,submittedAt\nada,2020-02-06 08:00\n';
  await collect(term, { ...work('ada/'), ...work('bo/') }, times);
  const later = { ...work('ada/', 90), ...work('bo/'), ...work('cy/') };
  const { stdout } = await collect(term.at('2020-02-08T13:00'), later, times);
  expect([stdout, term.outcome()]).toEqual([expect.stringContaining('new work of cy.'), ['no-time', 80, 80]]);
  await collect(term, later, `${times}ada,2020-02-08 08:00\n`);
  expect(questions()).toHaveLength(2);
  expect(term.lab('ada').assessment.counted.submission.at.toString()).toBe(oslo('2020-02-08T08:00'));
});

it('lets --times correct a wrong yes, and a later extension excuse the late work', async () => {
  const term = termWith();
  await collect(term, work('ada/'));
  await collect(
    term,
    work('ada/'),
    'lab,login,submittedAt\n4,ada,2020-02-01 08:00\n3,ada,2020-02-08 08:00\n',
  );
  expect(term.lab('ada').assessment.daysLate).toBe(2);
  term.write('extensions.csv', 'login,lab,until,reason\nada,lab3,2020-02-08 23:59,ill\n');
  expect(term.lab('ada').assessment.daysLate).toBe(0);
});

it('asks nothing about work that is here before its deadline', async () => {
  const term = termWith().at('2020-02-06T12:00');
  await collect(term, work('ada/'));
  await collect(term.at('2020-02-08T12:00'), work('ada/'));
  expect([questions(), timesOf(term)]).toEqual([[], [['ada', oslo('2020-02-06T12:00')]]]);
});

it('never takes a yes for the work of a resit', async () => {
  const term = termWith();
  await collect(term, work('bo/'));
  const resit = [
    '--student',
    'ada',
    '--lab',
    '3',
    '--until',
    '2020-03-20 12:00',
    '--reason',
    'r',
    '--by',
    'ta',
  ];
  expect((await term.at('2020-03-01T12:00').run('resit', ...resit)).exitCode).toBe(0);
  const { stdout } = await collect(term, { ...work('ada/'), ...work('bo/') });
  expect(stdout).toContain('ada: this upload has no time; add it with --times');
  expect([questions().length, term.outcome()[0]]).toEqual([1, 'running-attempt no-time']);
});

it.each([
  ['', 'ADA ', 'ada'],
  ['', '001', 'ada'],
  ['', 'ada@example.org', 'ada'],
  ['', 'Alder, Ada', 'ada'],
  [GROUPS, 'team a\u030Asa', 'team-asa'],
  [GROUPS, '2', 'team-asa'],
])('finds the owner of a subfolder (%#: %j)', async (groups, name, owner) => {
  const term = termWith(groups);
  await collect(term, work(`${name}/`), `login,submittedAt\n"${name}",2020-02-07 08:00\n`);
  expect(timesOf(term)).toEqual([[owner, oslo('2020-02-07T08:00')]]);
});

it('finds the same work after staff rename, wrap or zip it, and skips what tools add', async () => {
  const term = termWith();
  await collect(term, { ...work('ada/'), 'bo.zip': zip(work('')) });
  const clutter = ['.DS_Store', '._bo.zip', '1/node_modules/x/a.ts', '1/.git/HEAD', '1/desktop.ini'];
  const files = {
    ...work('all/lab3/1/'),
    'all/lab3/2.zip': zip(work('')),
    ...Object.fromEntries(clutter.map((path) => [`all/lab3/${path}`, 'x'])),
    '__MACOSX/all/._lab3': 'x',
  };
  for (const from of [files, join(folderWith({ 'all.zip': zip(files) }), 'all.zip')])
    expect((await collect(term, from)).stdout).toContain('lab3: 2 submissions');
  expect([questions().length, timesOf(term).length]).toEqual([1, 2]);
});

it.each([
  [{ ...work('ada/'), ...work('adda/') }, /adda\/ names no student or group/],
  [work('adda/'), /has no submissions, only adda\/\. Name each subfolder/],
  [{ ...work('ada/'), 'ada.zip': zip(work('')) }, /ada\.zip and ada\/ both belong to ada/],
  [{ ...work('ada/'), 'bo.ts': '' }, /bo\.ts is a loose file/],
  [{ ...work('ada/'), bo: zip(work('')) }, /bo may be a submission/],
  [{ ...work('ada/'), 'bo@example.org.pdf': '' }, /org\.pdf may be a submission/],
  [{ ...work('ada/'), 'ada (1).zip.part': '' }, /zip\.part may be a submission/],
  [{ ...work('3/ada/'), ...work('3/bo/') }, /3\/ holds ada\/, which names someone else/],
  [work('Ada Alder/'), /Ada Alder\/ may mean ada or ada2/],
  [{ 'ada/proposer.ts': '', [`bo/lab4/${FILE}`]: '' }, /has a file of Lab 3 .* another lab.*bo \(lab4\//],
])('refuses a folder that is unclear, before it asks (%#)', async (files, error) => {
  const term = termWith('', { 'roster.csv': `${ROSTER}Ada Alder,4,ada2,ada2@example.org,A,44\n` });
  expect(await refused(term, files)).toMatch(error);
  expect(questions()).toEqual([]);
});

it('refuses two members of a group, and a number that is both a group and a student id', async () => {
  expect(await refused(termWith(GROUPS), { ...work('1/'), ...work('bo/') })).toContain(
    'both belong to team-asa',
  );
  const numbered = termWith('lab3,1,ada\nlab3,1,bo\nlab3,2,cy\n');
  expect(await refused(numbered, work('2/'))).toContain('may mean bo or cy');
});

it('refuses a time for an unknown name, whose student would otherwise seem punctual', async () => {
  const times = 'login,submittedAt\nadda,2020-02-08 08:00\n';
  expect(await refused(termWith(), work('ada/'), times)).toMatch(/times\.csv.* 2: "adda" names no student/);
});

it.each(['', 'n/a'])('refuses a time whose lab is "%s", if other times name theirs', async (lab) => {
  const times = `lab,login,submittedAt\n3,bo,2020-02-08 08:00\n${lab},ada,2020-01-08 08:00\n`;
  expect(await refused(termWith(), work('ada/'), times)).toMatch(/times\.csv.* 3: the column lab needs/);
});

it.each(['2020_02_08', '8_2_2020_final', '20200208_0800_a', '08_02_20', '3_2020_02_08'])(
  'never takes a zip named after the date %s for punctual',
  async (date) => {
    ask.mockResolvedValue(undefined);
    const roster = { 'roster.csv': ROSTER.replace(/,\d\d$/gm, ',') };
    const dated = (name) => ({ [`${name}_${date}.zip`]: zip(work('')) });
    for (const [groups, files] of [
      ['', dated('Bo Birch')],
      ['', dated('bo/bo_birch')],
      [GROUPS, dated('teamåsa')],
    ]) {
      const term = termWith(groups, roster);
      await collect(term, files);
      expect(timesOf(term).map(([, at]) => at)).toEqual([undefined]);
    }
    expect(await refused(termWith(), dated('bo'))).toContain('Name each subfolder or zip');
  },
);

it('refuses a column of labs of which none can be read', async () => {
  const times = 'lab,login,submittedAt\nL1,ada,2020-01-08 08:00\n';
  expect(await refused(termWith(), work('ada/'), times)).toMatch(/times\.csv.* 2: the column lab needs/);
});

it("refuses the repositories of an earlier lab, which have this lab's starter code", async () => {
  const path = `lab3-failure-detector/${FILE}`;
  const starter = readFileSync(join(import.meta.dirname, '../../../../skeletons', path), 'utf8');
  const repository = (login: string, code: string) => ({
    [`${login}/${path}`]: code,
    [`${login}/lab1/mutex.ts`]: 'solved',
  });
  const files = { ...repository('ada', starter.replaceAll('\n', '\r\n')), ...repository('bo', starter) };
  expect(await refused(termWith(), files)).toMatch(/No submission .* differs from the starter code/);
  const begun = repository('cy', `${starter}// todo`);
  expect(await refused(termWith(), { ...files, ...begun })).toContain(
    'ada (lab1/mutex.ts), bo (lab1/mutex.ts)',
  );
  expect((await collect(termWith(), { ...repository('bo', starter), ...begun })).exitCode).toBe(0);
});

it("ignores a note with a student's name beside their work", async () => {
  const { stdout } = await collect(termWith(), { ...work('ada/'), 'ada.txt': '' });
  expect(stdout).toContain('Not part of a submission: ada.txt');
});

const LATE = 'login,submittedAt\nbo,2020-02-08 08:00\n';

it.each([LATE, undefined])('keeps the time of late work that staff unpack or zip (%#)', async (times) => {
  const term = termWith();
  await collect(term, { 'bo.zip': zip(work('')) }, LATE);
  for (const files of [work('bo/'), work('bo/bo/'), { 'bo.zip': zip(work('mine/')) }]) {
    await collect(term, files, times);
    expect([questions(), term.outcome()[1], term.lab('bo').assessment.daysLate]).toEqual([[], 80, 2]);
  }
});

it('lets --times correct a wrong yes after staff have unpacked the work', async () => {
  const term = termWith();
  await collect(term, { 'bo.zip': zip(work('')) });
  await collect(term, work('bo/'), LATE);
  expect([timesOf(term).length, term.lab('bo').assessment.daysLate]).toEqual([1, 2]);
});

it('takes earlier files that come back unpacked, and a renamed folder of a lab, for new work', async () => {
  const term = termWith();
  await collect(term.at('2020-02-03T12:00'), { 'bo.zip': zip(work('', 80)) });
  await collect(term.at('2020-02-04T12:00'), { 'bo.zip': zip(work('', 30)) });
  await collect(term.at('2020-02-05T12:00'), work('bo/'));
  expect([timesOf(term).length, term.outcome()[1]]).toEqual([3, 80]);
  await collect(term, work('bo/lab3/'));
  expect(timesOf(term)).toHaveLength(4);
});

it.each([LATE, undefined])('never takes a yes for work that replaces late work (%#)', async (times) => {
  const term = termWith();
  await collect(term, work('bo/'), LATE);
  const changed = { ...work('bo/'), 'bo/notes.txt': '' };
  await collect(term.at('2020-02-08T13:00'), changed, times);
  expect([questions(), term.outcome()[1]]).toEqual([[], expect.stringContaining('no-time')]);
  await collect(term, changed, `${LATE}bo,2020-02-08 09:00\n`);
  expect([term.outcome()[1], term.lab('bo').assessment.daysLate]).toEqual([80, 2]);
});

it('does not take a download of Canvas that version 6 has stored for a plain folder', async () => {
  const term = termWith();
  await term.collect({ 'alderada_11_5_a.ts': '80' });
  const stored = readUploads(term.folder);
  const old = { ...stored, uploads: stored.uploads.map(({ canvas: _, ...note }) => note) };
  term.write('uploads.json', formatUploads(old));
  expect([isFromPlainFolder(old, 'lab3'), platformsIn(term.folder)]).toEqual([false, ['Canvas']]);
});

it("refuses the table of another lab's times, unless it names the labs", async () => {
  const term = termWith();
  const times = 'login,submittedAt\nbo,2020-01-30 08:00\n';
  const earlier = folderWith({ 'bo/a.ts': '80', 'bo/proposer.ts': 'code' });
  const table = join(folderWith({ 'times.csv': times }), 'times.csv');
  expect((await term.run('collect', '--lab', '4', '--from', earlier, '--times', table)).exitCode).toBe(0);
  term.gradeAll();
  expect(await refused(term, work('bo/'), times)).toContain('gives bo a time that it gave for Lab 4 too');
  const named = 'lab,login,submittedAt\n3,bo,2020-01-30 08:00\n';
  expect((await collect(term, work('bo/'), named)).exitCode).toBe(0);
});

it.each(['ada_2020_02_08.json', 'Ada Alder_1_assignsubmission_file_a.ts'])(
  "leaves a file named %s in its subfolder's work",
  async (name) => {
    const term = termWith();
    await collect(term, { ...work('ada/'), ...work('bo/', 70), [`bo/${name}`]: '100' });
    expect(timesOf(term).map(([owner]) => owner)).toEqual(['ada', 'bo']);
    expect(isFromPlainFolder(readUploads(term.folder), 'lab3')).toBe(true);
  },
);

it('follows no link', async () => {
  const term = termWith();
  const folder = folderWith({ ...work('ada/'), ...work('bo/') });
  symlinkSync(join(folder, 'ada'), join(folder, 'bo/copy'), 'junction');
  symlinkSync(join(folder, 'ada'), join(folder, 'cy'), 'junction');
  expect(await refused(term, folder)).toContain('cy is a link');
  rmSync(join(folder, 'cy'));
  await collect(term, folder);
  expect(term.lab('bo').blockers).toMatchObject([{ text: expect.stringContaining('copy is a link') }]);
  expect(Object.keys(term.files('uploads/lab3/bo'))).toHaveLength(2);
});

it('holds back a student whose archive cannot be unpacked, and keeps the work of one who has left', async () => {
  const term = termWith('', { 'left.csv': 'login\ncy\n' });
  const { stdout } = await collect(term, { ...work('ada/'), 'bo.7z': 'x', ...work('cy/') });
  expect(stdout).toContain('"cy" has left the course');
  expect(term.outcome()).toEqual([80, 'unreadable']);
});

it('offers no time for the work of a member who has left, because no one was asked about it', async () => {
  const term = termWith(GROUPS, { 'left.csv': 'login\nada\n' });
  const { stdout } = await collect(term, work('ada/'));
  expect(stdout).toContain('Count it as their submission');
  expect(stdout).not.toContain(DUE);
  expect(questions()).toEqual([]);
});

it('sees a folder as it is today, so that old files do not delay the release', async () => {
  const term = termWith();
  const folder = folderWith({});
  writeInto(folder, work('ada/'));
  for (const path of listFiles(folder)) utimesSync(join(folder, path), new Date(0), new Date(0));
  await collect(term, folder);
  await collect(term.at('2020-02-12T12:00'), folder);
  expect((await term.run('release', '--lab', '3', '--by', 'ta')).exitCode).toBe(0);
  expect(Object.keys(term.book().releases[0].scores)).toEqual(['ada', 'bo', 'cy']);
  const { stdout } = await term.run('publish', '--lab', '3');
  expect(stdout).toContain('Send each student the file in their subfolder.');
  expect(stdout).not.toMatch(/Moodle|Canvas/);
});

it('says whose pages must be sent again, and shows an extension in place of the deadline', async () => {
  const term = termWith().at('2020-02-20T12:00');
  await collect(term, { ...work('ada/'), ...work('bo/', 70) }, 'login,submittedAt\nbo,2020-02-08 08:00\n');
  await term.run('release', '--lab', '3', '--by', 'ta');
  const publish = async () => (await term.run('publish', '--lab', '3')).stdout;
  await publish();
  expect(await publish()).toContain('None of them has changed.');
  await term.run(
    'enter',
    'extension',
    '--student',
    'bo',
    '--lab',
    '3',
    '--until',
    '2020-02-09 12:00',
    '--reason',
    'ill',
  );
  await term.run('release', '--lab', '3', '--by', 'ta');
  expect(await publish()).toContain('Only these have changed, so send them: bo\n');
  expect(term.read('feedback/lab3/sources/bo/lab3.md')).toContain(
    '\n\nDeadline extended to Sun 9 February 2020 12:00. Submitted',
  );
});
