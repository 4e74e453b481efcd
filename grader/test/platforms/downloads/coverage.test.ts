/** What a download doesn't show is asked: whom it leaves out, who uploaded a file, and when work came after the end. */
import { afterEach, expect, it, vi } from 'vitest';
import { DownloadTerm, ROSTER, worksheet, worksheetOfGroup } from '../download-term.ts';

afterEach(() => vi.useRealTimers());

const HELD = 'missing-upload';
const ADA = { 'Ada Alder_1_assignsubmission_file/a.ts': '80' };
const BO = { 'Bo Birch_2_assignsubmission_file/a.ts': '70' };
const [ADAS_ROW, BOS_ROW, CYS_ROW] = [
  [1, 'Ada Alder', ''],
  [2, 'Bo Birch', ''],
  [3, 'Cy Cedar', '', '-'],
];
const IN_CANVAS = { 'alderada_11_1_a.ts': '80' };
const BOTH_IN_CANVAS = { ...IN_CANVAS, 'birchbo_22_2_a.ts': '70' };
const TWO_SECTIONS = { 'roster.csv': ROSTER.replace(/A(?=,22|,33)/g, 'B') };
const AFTER_LAST_DAY = '2020-09-01T12:00';

const complete = (term, ...more) => term.run('complete', '--lab', '3', '--by', 'ta', ...more);
const completed = (term) =>
  term
    .book()
    .confirmations.flatMap(({ login, anomaly }) => (anomaly.startsWith('no-more-work') ? login : []));

it.each([
  ["one group's worksheet", ADA, worksheetOfGroup(ADAS_ROW), 'select all participants'],
  ['no worksheet', ADA, 'login,submittedAt\nada,2020-02-06 20:00\n', 'add it with --times'],
])(
  'holds back those whom Moodle leaves out with %s, until a whole download',
  async (_, files, times, advice) => {
    const term = new DownloadTerm();
    const { exitCode, stdout } = await term.collect(files, times);
    expect([exitCode, term.outcome()]).toEqual([1, [80, HELD, HELD]]);
    expect(stdout).toMatch(new RegExp(`doesn't cover bo, cy: .*${advice}`));
    await term.collect({ ...ADA, ...BO }, worksheet(ADAS_ROW, BOS_ROW));
    expect(term.outcome()).toEqual([80, 70, undefined]);
  },
);

it.each([
  ['a section without uploads', TWO_SECTIONS, IN_CANVAS, undefined],
  ['a time without an upload', {}, IN_CANVAS, 'login,submittedAt\nbo,2020-02-06 20:00\n'],
  ["only groups' names", {}, { 'team_11_1_a.ts': '80' }, undefined],
])(
  'holds back those whom Canvas leaves out with %s, until a whole download',
  async (_, tables, files, times) => {
    const term = new DownloadTerm('', tables);
    await term.collect(files, times);
    expect(term.outcome()).toEqual([80, HELD, HELD]);
    await term.collect(BOTH_IN_CANVAS);
    expect(term.outcome()).toEqual([80, 70, undefined]);
  },
);

it('holds back a student who joins the roster after the download', async () => {
  const term = new DownloadTerm('', { 'roster.csv': ROSTER.replace(/^Cy.*\n/m, '') });
  await term.collect(IN_CANVAS);
  expect(term.write('roster.csv', ROSTER).outcome()).toEqual([80, undefined, HELD]);
});

it("adds up the assistants' downloads of their own groups", async () => {
  const term = new DownloadTerm().at(AFTER_LAST_DAY);
  await term.collect(ADA, worksheetOfGroup(ADAS_ROW, CYS_ROW));
  await term.collect(BO, worksheetOfGroup(BOS_ROW));
  expect(term.outcome()).toEqual([80, 70, undefined]);
  expect([(await complete(term)).exitCode, completed(term)]).toEqual([0, ['ada', 'bo', 'cy']]);
});

it("doesn't release from a download that is older than the slip days, if the later one is partial", async () => {
  const term = new DownloadTerm().at('2020-02-07T08:00');
  await term.collect(BOTH_IN_CANVAS);
  await term.at('2020-03-01T12:00').collect(IN_CANVAS);
  expect(term.outcome()).toEqual([80, HELD, HELD]);
});

it.each([
  ['Canvas', [BOTH_IN_CANVAS], [IN_CANVAS]],
  ['Moodle', [{ ...ADA, ...BO }, worksheet(ADAS_ROW, BOS_ROW)], [ADA, worksheetOfGroup(ADAS_ROW)]],
])('completes only those whom the last download of %s covers', async (_, whole, part) => {
  const term = new DownloadTerm();
  await term.at('2020-02-12T12:00').collect(...whole);
  await term.at(AFTER_LAST_DAY).collect(...part);
  const { exitCode, stdout } = await complete(term);
  expect([exitCode, completed(term)]).toEqual([1, ['ada']]);
  expect(stdout).toContain('is not final for bo, cy');
  await complete(term, '--student', 'cy');
  expect(completed(term)).toEqual(['ada', 'cy']);
  await term.collect(...whole);
  expect([(await complete(term)).exitCode, completed(term).sort()]).toEqual([0, ['ada', 'bo', 'cy']]);
});

it('asks for the time of each new or changed upload after the lab was complete', async () => {
  const term = new DownloadTerm();
  await term.collect(BOTH_IN_CANVAS);
  await complete(term);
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
  await term.collect(files);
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
  ['a renamed file', { ...IN_CANVAS, 'bo.zip': '' }, undefined, 'who uploaded them: bo.zip'],
  ['a renamed folder', { ...ADA, 'Bo/a.ts': '70' }, worksheet(ADAS_ROW), 'who uploaded them: Bo/a.ts'],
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
