/** What a download doesn't show is asked: whom it leaves out, who uploaded a file, and when work came after the end. */
import { afterEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../gradebook/folders.ts';
import { DownloadTerm, ROSTER, worksheet, worksheetOfGroup } from '../download-term.ts';

afterEach(() => vi.useRealTimers());

const HELD = 'no-upload';
const UNASKED = { isWhole: false };
const ADA = { 'Ada Alder_1_assignsubmission_file/a.ts': '80' };
const BO = { 'Bo Birch_2_assignsubmission_file/a.ts': '70' };
const [ADAS_ROW, BOS_ROW, CYS_ROW] = [
  [1, 'Ada Alder', ''],
  [2, 'Bo Birch', ''],
  [3, 'Cy Cedar', '', '-'],
];
const IN_CANVAS = { 'alderada_11_1_a.ts': '80' };
const BOTH_IN_CANVAS = { ...IN_CANVAS, 'birchbo_22_2_a.ts': '70' };
const AFTER_LAST_DAY = '2020-09-01T12:00';

const complete = (term, ...more) => term.run('complete', '--lab', '3', '--by', 'ta', ...more);
const released = async (term, ...more) => {
  await term.run('release', '--lab', '3', '--by', 'ta', ...more);
  return Object.keys(term.book().releases.at(-1)?.scores ?? {});
};

it.each([
  ["one group's worksheet", ADA, worksheetOfGroup(ADAS_ROW)],
  ['Moodle without a worksheet', ADA, 'login,submittedAt\nada,2020-02-06 20:00\n'],
  ['Canvas', IN_CANVAS, undefined],
  ['a plain folder', { 'ada/a.ts': '80' }, 'login,submittedAt\nada,2020-02-06 20:00\n'],
])('names those whom %s leaves out, and releases the others', async (_, files, times) => {
  const term = new DownloadTerm();
  const { exitCode, stdout } = await term.collect(files, times, UNASKED);
  expect([exitCode, term.outcome()]).toEqual([1, [80, HELD, HELD]]);
  expect(stdout).toMatch(/no work from bo, cy in it\.\n.*--yes doesn't answer/);
  expect([await released(term), await released(term, '--early')]).toEqual([['ada'], ['ada']]);
  await term.run('confirm', '--student', 'bo', '--lab', '3', '--reason', 'asked him', '--by', 'ta');
  expect(await released(term)).toEqual(['ada', 'bo']);
  await complete(term);
  expect(await released(term)).toEqual(['ada', 'bo', 'cy']);
});

it('asks again who has no work when a later download closes the lab', async () => {
  const term = new DownloadTerm().at('2020-02-12T12:00');
  const download = { from: folderWith(IN_CANVAS), downloaded: 'now' };
  expect(await term.answering(download, () => true)).toEqual(['Is it right that they submitted nothing?']);
  expect(await term.answering(download, () => true)).toEqual([]);
  expect(await released(term)).toEqual(['ada', 'bo', 'cy']);
  await term.at(AFTER_LAST_DAY).answering(download, () => false);
  const finals = () => ['ada', 'bo'].map((login) => term.lab(login).isFinal);
  expect(finals()).toEqual([true, false]);
  await term.answering(download, () => true);
  expect(finals()).toEqual([true, true]);
});

it('takes the word that a student has no work only for the download that it was about', async () => {
  const term = new DownloadTerm().at('2020-02-10T12:00');
  await term.collect(IN_CANVAS, undefined, UNASKED);
  await term.run('confirm', '--student', 'bo', '--lab', '3', '--reason', 'asked him', '--by', 'ta');
  term.write('extensions.csv', 'lab,login,until,reason\nlab3,bo,2020-02-14 12:00,ill\n');
  expect(await released(term.at('2020-02-20T12:00'))).toEqual(['ada']);
});

it("doesn't let `complete` make a download newer", async () => {
  const term = new DownloadTerm();
  await term.collect(IN_CANVAS, undefined, { downloaded: '2020-02-07 09:00', isWhole: false });
  await complete(term);
  expect(await released(term)).toEqual(['bo', 'cy']);
});

it('asks about work that was on time only by a wrong time of its folder', async () => {
  const term = new DownloadTerm();
  for (const [downloaded, outcome] of [
    ['2020-02-02 09:00', 80],
    ['2020-02-20 09:00', 'no-time'],
  ]) {
    await term.collect({ 'ada/a.ts': '80' }, undefined, { downloaded });
    expect(term.outcome()[0]).toBe(outcome);
  }
});

it('finds a problem in a later upload that has the same graded files', async () => {
  const term = new DownloadTerm();
  await term.at('2020-02-05T12:00').collect(IN_CANVAS);
  await term.at('2020-02-10T12:00').collect({ 'alderada_11_2_a.ts': '80', 'alderada_11_3_fix.rar': 'Rar!' });
  expect(term.outcome()[0]).toBe('overlooked-work');
});

it("refuses another lab's worksheet", async () => {
  const term = new DownloadTerm();
  await term.collect(ADA, worksheet(ADAS_ROW));
  const input = folderWith({ 'in/ada/a.ts': '90', 'sheet.csv': worksheet(ADAS_ROW) });
  const { stderr } = await term.run(
    'collect',
    '--lab',
    '4',
    '--from',
    `${input}/in`,
    '--times',
    `${input}/sheet.csv`,
  );
  expect(stderr).toContain('Download the worksheet of Lab 4');
});

it('holds back a student who joins the roster after the download', async () => {
  const term = new DownloadTerm('', { 'roster.csv': ROSTER.replace(/^Cy.*\n/m, '') });
  await term.collect(IN_CANVAS);
  expect(term.write('roster.csv', ROSTER).outcome()).toEqual([80, undefined, HELD]);
});

it("adds up the assistants' downloads of their own groups", async () => {
  const term = new DownloadTerm().at(AFTER_LAST_DAY);
  await term.collect(ADA, worksheetOfGroup(ADAS_ROW, CYS_ROW), UNASKED);
  await term.collect(BO, worksheetOfGroup(BOS_ROW), UNASKED);
  expect(term.outcome()).toEqual([80, 70, undefined]);
  expect(['ada', 'bo', 'cy'].map((login) => term.lab(login).isFinal)).toEqual([true, true, true]);
});

it("asks whether another section's work was on time, if an earlier download left it out", async () => {
  const term = new DownloadTerm();
  await term.collect(IN_CANVAS, undefined, UNASKED);
  const second = { from: folderWith({ 'birchbo_22_2_a.ts': '70' }), downloaded: 'now' };
  await term.at('2020-03-02T12:00').answering(second, () => false);
  expect(term.outcome()[1]).toBe('no-time');
  await term.answering(second, (question) => /on time/.test(question));
  expect([term.outcome(), term.lab('bo').assessment.daysLate]).toEqual([[80, 70, HELD], 0]);
});

it("doesn't release from a download that is older than the slip days, if the later one is partial", async () => {
  const term = new DownloadTerm().at('2020-02-07T08:00');
  await term.collect({ ...BOTH_IN_CANVAS, 'birchbo_22_2_a.ts': '100' });
  await term.at('2020-03-01T12:00').collect(IN_CANVAS, undefined, UNASKED);
  expect(term.outcome()).toEqual([80, HELD, HELD]);
});

it('releases only from a download that staff say is from after the slip days, and takes their last word', async () => {
  const term = new DownloadTerm();
  const collect = (downloaded) => term.collect(BOTH_IN_CANVAS, undefined, { downloaded, isWhole: false });
  const { exitCode, stdout } = await collect('');
  expect([exitCode, term.outcome().slice(0, 2), await released(term)]).toEqual([1, [80, 70], []]);
  expect(stdout).toContain('--downloaded now');
  for (const time of ['now', '2020-02-08 23:00']) await collect(time);
  expect(await released(term)).toEqual([]);
  const from = folderWith(BOTH_IN_CANVAS);
  expect((await term.answering({ from }, () => false, '2020-02-09 00:30'))[0]).toMatch(/^When was/);
  await collect('');
  expect(await released(term)).toEqual(['ada', 'bo']);
});

it('releases no new work from a download without a time, unless staff give --early', async () => {
  const term = new DownloadTerm().at('2020-02-10T12:00');
  await term.collect(BOTH_IN_CANVAS);
  await released(term);
  const later = { ...IN_CANVAS, 'birchbo_LATE_22_3_a.ts': '100' };
  await term
    .at('2020-02-12T12:00')
    .collect(later, 'login,submittedAt\nbo,2020-02-11 10:00\n', { downloaded: '', isWhole: false });
  expect(await released(term)).not.toContain('bo');
  expect(await released(term, '--early')).toContain('bo');
});

it.each([
  ['2020-03-02 12:00', 'is in the future'],
  ['2019-02-07 12:00', 'half a year before'],
  ['2020-02-07', 'has no time of day'],
])('refuses %s, in a table and for the download', async (time, cause) => {
  const term = new DownloadTerm();
  const before = term.files();
  for (const args of [[`login,submittedAt\nada,${time}\n`], [undefined, { downloaded: time }]]) {
    const { exitCode, stderr } = await term.collect(IN_CANVAS, ...args);
    expect([exitCode, stderr, term.files()]).toEqual([2, expect.stringContaining(cause), before]);
  }
});

it.each([
  ['after its download', 'lab,login,submittedAt\n3,ada,2020-02-20 10:00\n', '2020-02-15 12:00', 'no-time'],
  ['that may be for another lab', 'login,submittedAt\nada,2020-02-20 10:00\n', 'now', 'no-time'],
  ['for this lab', 'lab,login,submittedAt\n3,ada,2020-02-08 10:00\n', 'now', 80],
])('weighs a late time %s against Canvas', async (_, times, downloaded, outcome) => {
  const term = new DownloadTerm();
  await term.collect(IN_CANVAS, times, { downloaded });
  expect(term.outcome()[0]).toBe(outcome);
});

it("refuses Canvas's download of another lab", async () => {
  const term = new DownloadTerm();
  await term.collect(BOTH_IN_CANVAS);
  const { exitCode, stderr } = await term.run('collect', '--lab', '4', '--from', folderWith(BOTH_IN_CANVAS));
  expect([exitCode, stderr]).toEqual([2, expect.stringContaining('were collected for Lab 3')]);
});

it('asks for the time of each upload that a download after its deadline lacked', async () => {
  const term = new DownloadTerm();
  await term.collect(BOTH_IN_CANVAS);
  term.at('2020-03-02T12:00');
  const later = { ...IN_CANVAS, 'birchbo_22_3_a.ts': '100', 'cedarcy_33_4_a.ts': '100' };
  for (const _ of ['once', 'again']) {
    await term.collect(later);
    expect(term.outcome()).toEqual([80, 'no-time', 'no-time']);
  }
  await term.collect(later, 'login,submittedAt\nbo,2020-02-08 10:00\ncy,2020-02-06 10:00\n');
  expect([term.outcome(), term.lab('bo').assessment.daysLate]).toEqual([[80, 100, 100], 2]);
});

it.each([
  ['before', 70],
  ['after', 'no-time'],
])('remembers that an upload without an owner came %s the lab was complete', async (when, outcome) => {
  const term = new DownloadTerm();
  const files = { ...IN_CANVAS, 'nobody_44_2_a.ts': '70' };
  await term.collect(when === 'before' ? files : IN_CANVAS);
  await complete(term);
  await term.at('2020-03-02T12:00').collect(files);
  await term.write('roster.csv', ROSTER.replace(',33', ',44')).collect(files);
  expect(term.outcome()[2]).toBe(outcome);
});

const named = (...paths) => Object.fromEntries(paths.map((path) => [path, '80']));
const ANONYMOUS_SHEET =
  'Identifier,Status,Last modified (submission)\nParticipant 1,Submitted for grading,-\n';

it.each([
  ['anonymous folders', named('Participant_1_assignsubmission_file/a.ts'), undefined, 'is anonymous'],
  ['anonymous files', named('Participant_1_assignsubmission_file_a.ts'), worksheet(), 'is anonymous'],
  [
    'anonymous folders in another language',
    named('Deltaker_1_assignsubmission_file/a.ts', 'Deltaker_2_assignsubmission_file/a.ts'),
    undefined,
    'is anonymous',
  ],
  ['an anonymous worksheet', ADA, ANONYMOUS_SHEET, 'is anonymous'],
  [
    'anonymous files of Canvas',
    named('anon_x7Gq2_1_a.ts', 'LATE_anon_Bc3dE_2_a.ts'),
    undefined,
    'is anonymous',
  ],
  ["an anonymous id that looks like a user's", named('anon_12345_1_a.ts'), undefined, 'is anonymous'],
  ['a renamed file', { ...IN_CANVAS, 'his.zip': '' }, undefined, 'who uploaded them: his.zip'],
  [
    'a renamed folder',
    { ...ADA, 'Bo/a.ts': '70' },
    worksheet(ADAS_ROW),
    'assignsubmission_file/ names no student',
  ],
])('refuses %s, and stores nothing', async (_, files, times, cause) => {
  const term = new DownloadTerm();
  const before = term.files();
  const { exitCode, stderr } = await term.collect(files, times);
  expect([exitCode, stderr, term.files()]).toEqual([2, expect.stringContaining(cause), before]);
});

it('accepts a download with notes, and with an archive that staff have unpacked beside it', async () => {
  const term = new DownloadTerm();
  await term.collect({
    ...IN_CANVAS,
    'notes.txt': '',
    'birchbo_22_2_my/a.ts': '70',
    'birchbo_22_3_a.ts': '70',
  });
  expect(term.outcome()).toEqual([80, 70, undefined]);
});
