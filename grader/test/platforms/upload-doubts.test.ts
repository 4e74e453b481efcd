import { afterEach, expect, it, vi } from 'vitest';
import { COURSE } from '../gradebook/doubt.ts';
import { DownloadTerm, ROSTER, worksheet, worksheetOfGroup, zip } from './download-term.ts';

afterEach(() => vi.useRealTimers());

const NORTH = 'lab3,north,ada\nlab3,north,bo\nlab3,south,cy\n';
const times = (...rows) => `login,submittedAt\n${rows.map((at) => `ada,2020-02-${at}\n`).join('')}`;
const remediesOf = (term, login) => term.lab(login).blockers[0].remedies;

it("holds back a group whose members' uploads differ, in any order, until staff choose", async () => {
  const files = { 'alderada_11_1_a.ts': '100', 'birchbo_22_2_a.ts': '24' };
  const [term, other] = [new DownloadTerm(NORTH), new DownloadTerm(NORTH)];
  await term.collect(files);
  const before = term.files();
  await term.collect(files);
  other.write('seeds.json', before['seeds.json']);
  await other.collect(Object.fromEntries(Object.entries(files).reverse()));
  expect([term.files(), other.files()]).toEqual([before, before]);
  expect(term.outcome()).toEqual(['competing-uploads', 'competing-uploads', undefined]);
  const points = remediesOf(term, 'ada').map(
    ({ commit }) =>
      term.write('choices.csv', `lab,owner,commit,reason\nlab3,north,${commit},why\n`).outcome()[1],
  );
  expect(points.sort()).toEqual([100, 24]);
});

it('holds no one back if partners upload the same code, although one is late', async () => {
  const term = new DownloadTerm(NORTH);
  await term.collect({
    'alderada_11_1_a.ts': '90',
    'birchbo_LATE_22_2_a.ts': '90',
    'birchbo_LATE_22_3_b.pdf': '',
  });
  expect([term.outcome(), term.lab('bo').assessment.daysLate]).toEqual([[90, 90, undefined], 0]);
});

it("doesn't take the id of a Moodle group for a participant's, and finds a group by its addresses", async () => {
  const term = new DownloadTerm(NORTH);
  const sheet = worksheet(
    [1, 'Ada Alder', 'Team Rocket'],
    [2, 'Bo Birch', 'Team Rocket'],
    [3, 'Cy Cedar', 'Default group'],
  );
  await term.collect(
    { 'Team Rocket_3_assignsubmission_file/a.ts': '100', 'Default group_assignsubmission_file/a.ts': '24' },
    sheet,
  );
  expect(term.outcome()).toEqual([100, 100, 24]);
});

it("holds back no one for a stranger's upload if the platform knows them as someone else", async () => {
  const canvas = new DownloadTerm();
  await canvas.collect({ 'alderada_11_1_a.ts': '100', 'nobody_44_2_a.ts': '70' });
  expect(canvas.outcome()).toEqual([100, undefined, undefined]);

  const moodle = new DownloadTerm();
  const sheet = worksheetOfGroup([2, 'Bo Birch', '', '-', 'No submission'], [4, 'Eve Elm', '']);
  await moodle.collect({ 'Eve Elm_4_assignsubmission_file/a.ts': '70' }, sheet);
  const unlisted = 'unassigned-upload';
  expect(moodle.outcome()).toEqual([unlisted, undefined, unlisted]);
});

it('holds back a student whose name is on an upload with another canvasId', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'birchbo_44_2_a.ts': '70' });
  expect(term.outcome()).toEqual([undefined, 'unassigned-upload', undefined]);
});

it("keeps a stranger's upload, and holds back only students without one", async () => {
  const term = new DownloadTerm('', { 'roster.csv': ROSTER.replace(/,(22|33)/g, ',') });
  const files = { 'alderada_11_1_a.ts': '100', 'nobody_44_2_a.ts': '70' };
  expect((await term.collect(files)).stdout).toContain('add the canvasId 44');
  expect(term.outcome()).toEqual([100, 'unassigned-upload', 'unassigned-upload']);
  const [{ repository, at }] = remediesOf(term, 'bo');
  term
    .write('submissions.csv', `${term.read('submissions.csv')}lab3,bo,${repository},,${at},staff,0,\n`)
    .gradeAll();
  await term.collect(files);
  expect(term.outcome()).toEqual([100, 70, undefined]);
});

it("gives a stranger's upload to its author once the roster knows them", async () => {
  const term = new DownloadTerm();
  const files = { 'alderada_11_1_a.ts': '100', 'nobody_44_2_a.ts': '70' };
  await term.collect(files);
  await term.write('roster.csv', ROSTER.replace(',33', ',44')).collect(files);
  expect([term.outcome(), term.files('uploads/lab3/_unassigned')]).toEqual([[100, undefined, 70], {}]);
});

it('holds no one back for the upload of a student who left', async () => {
  const term = new DownloadTerm('', { 'left.csv': 'login\ncy\n' });
  await term.collect({ 'alderada_11_1_a.ts': '100', 'cedarcy_33_2_a.ts': '70' });
  expect(term.outcome()).toEqual([100, undefined]);
});

it('holds back both students if a name and an address disagree', async () => {
  const term = new DownloadTerm();
  const sheet = worksheet([1, 'Ada Alder', '', undefined, undefined, 'bo']);
  await term.collect({ 'Ada Alder_1_assignsubmission_file/a.ts': '100' }, sheet);
  expect(term.outcome()).toEqual(['unassigned-upload', 'unassigned-upload', undefined]);
});

it("doesn't give a punctual upload the time of a partner's late one", async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  await term.collect({ 'alderada_LATE_11_2_a.ts': '24', 'birchbo_22_1_a.ts': '100' }, times('28 20:00'));
  expect([term.outcome()[1], term.lab('bo').assessment.daysLate]).toEqual([100, 0]);
});

it("asks for the time of an upload that may be earlier than a partner's late copy", async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  const rows = `${times('28 20:00').trimEnd()}\nbo,2020-02-05 20:00\nbo,2020-02-06 20:00\n`;
  await term.collect({ 'alderada_LATE_11_2_a.ts': '100', 'birchbo_22_1_a.ts': '100' }, rows);
  expect(term.outcome()).toEqual(['no-time', 'no-time', undefined]);
});

it('asks for the time of an upload that has none, although a late copy has one', async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  await term.collect({ 'Ada Alder_1_assignsubmission_file/a.ts': '100' });
  await term.collect(
    { 'Bo Birch_2_assignsubmission_file/a.ts': '100' },
    worksheet([2, 'Bo Birch', '', '2020-02-28 20:00']),
  );
  expect(term.outcome()).toEqual(['no-time', 'no-time', undefined]);

  const [{ commit }] = remediesOf(term, 'ada');
  const at = ['--at', '2020-02-06 20:00'];
  await term.run('enter', 'time', '--student', 'north', '--lab', '3', '--commit', commit, ...at);
  expect([term.outcome(), term.lab('bo').assessment.daysLate]).toEqual([[100, 100, undefined], 0]);
});

it.each(['north', 'redrocket'])(
  "asks which partner's time fits an upload that Canvas names %s",
  async (name) => {
    const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
    await term.collect({ [`${name}_11_1_a.ts`]: '100' }, `${times('05 20:00')}bo,2020-02-06 20:00\n`);
    expect(term.outcome()).toEqual(['no-time', 'no-time', undefined]);
  },
);

it('gives each upload its own row of a table of times', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '24' }, times('06 20:00'));
  await term.collect({ 'alderada_LATE_11_2_a.ts': '100' }, times('06 20:00', '08 20:00'));
  const before = term.files();
  await term.collect({ 'alderada_11_1_a.ts': '24' }, times('06 20:00', '08 20:00'));
  expect([term.outcome()[0], term.lab('ada').assessment.daysLate, term.files()]).toEqual([100, 2, before]);
});

it.each([
  ['several times are given', times('07 20:00', '08 20:00')],
  ['late, but its time', times('06 20:00')],
])('says "%s", which a time settles without grading again', async (text, table) => {
  const term = new DownloadTerm();
  const files = { 'alderada_LATE_11_1_a.ts': '100' };
  await term.collect(files, table);
  expect(term.lab('ada').blockers).toMatchObject([{ kind: 'no-time', text: expect.stringContaining(text) }]);
  const [{ at }] = remediesOf(term, 'ada');
  term.write('submissions.csv', term.read('submissions.csv').replace(',,none', `,${at},staff`));
  expect(term.outcome()[0]).toBe(100);
  await term.collect(files, table);
  expect(term.outcome()[0]).toBe(100);
});

it('replaces an assumed time, and asks before it replaces a given one', async () => {
  const term = new DownloadTerm();
  const files = { 'alderada_11_1_a.ts': '100' };
  await term.collect(files);
  await term.collect(files, times('05 20:00'));
  expect(term.read('submissions.csv')).toContain('2020-02-05T19:00:00Z');
  await term.collect(files, times('08 20:00'));
  expect(term.outcome()[0]).toBe('changed-time');
});

it("doesn't let an assumed time beat a later upload", async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '24' });
  await term.collect({ 'alderada_11_2_a.ts': '100' }, times('05 20:00'));
  expect(term.outcome()[0]).toBe('competing-uploads');
});

it('holds back a Moodle draft until it is confirmed', async () => {
  const term = new DownloadTerm();
  const sheet = worksheet([1, 'Ada Alder', '', undefined, 'Draft (not submitted)']);
  await term.collect({ 'Ada Alder_1_assignsubmission_file/a.ts': '100' }, sheet);
  expect(term.outcome()[0]).toBe('draft-upload');
  await term.run('confirm', '--student', 'ada', '--lab', '3', '--reason', 'she forgot', '--by', 'ta');
  expect(term.outcome()[0]).toBe(100);
});

it('refuses a worksheet in another language, and writes nothing', async () => {
  const term = new DownloadTerm();
  const before = term.files();
  const sheet = 'Identifikator,Fullt navn,Sist endret (innlevering)\nDeltaker 1,Ada Alder,-\n';
  const { exitCode, stderr } = await term.collect({ 'Ada Alder_1_assignsubmission_file/a.ts': '1' }, sheet);
  expect([exitCode, stderr, term.files()]).toEqual([2, expect.stringContaining('to English'), before]);
});

it('names the id of an upload without code, which staff can choose', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_report.pdf': '' });
  const [{ text, remedies }] = term.lab('ada').blockers;
  const { commit } = remedies.find(({ type }) => type === 'choose');
  expect(text).toContain(commit.slice(0, 12));
  term.write('choices.csv', `lab,owner,commit,reason\nlab3,ada,${commit},why\n`);
  expect(term.outcome()[0]).toBe(0);
});

it('holds back only the author of a broken archive', async () => {
  const term = new DownloadTerm();
  await term.collect({
    ...{ 'alderada_11_1_a.ts': '50', 'alderada_11_2_rest.zip': 'broken', 'cedarcy_33_4_a.ts': '70' },
    'birchbo_22_3_my.zip': zip({ 'a.ts': '60', b: '', 'b/c.ts': '' }),
  });
  expect(term.outcome()).toEqual(['overlooked-work', 'overlooked-work', 70]);
});

it('holds back a group whose upload comes from a student who moved to another', async () => {
  const term = new DownloadTerm(NORTH);
  await term.collect({ 'alderada_11_1_a.ts': '100' });
  await term
    .write('groups.csv', `lab,group,login\n${NORTH.replace('north,ada', 'south,ada')}`)
    .collect({ 'alderada_11_1_a.ts': '100' });
  expect(term.outcome()).toEqual([100, 'foreign-upload', 100]);
});

it("reads Moodle's dash as a mark that is missing", () => {
  const term = new DownloadTerm('', { 'marks.csv': 'login,exam\nada,-\n' });
  expect(term.book().marks[0].points.size).toBe(0);
});

it("holds back a group until a folder under a member's login has a row of the group", () => {
  const row = (owner) => `lab3,${owner},mine,,2020-02-01T10:00:00Z,staff,0\n`;
  const table = `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${row('ada')}`;
  const term = new DownloadTerm(NORTH, { 'submissions.csv': table, 'mine/a.ts': '90' });
  expect(term.outcome()).toEqual(['upload-of-member', 'upload-of-member', undefined]);
  term.write('submissions.csv', table + row('north')).gradeAll();
  expect(term.outcome()).toEqual([90, 90, undefined]);
});

it.each([
  ['without times', undefined],
  ['with times', times('05 20:00')],
])('holds back a student whose older upload is collected after a download %s', async (_, table) => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_10_a.ts': '100' }, table);
  await term.collect({ 'alderada_11_9_a.ts': '24' }, undefined, { downloaded: '2020-02-20 12:00' });
  expect(term.outcome()[0]).toBe('competing-uploads');
});

it("counts a Canvas group's second upload, although it has another member's id", async () => {
  const term = new DownloadTerm(NORTH);
  await term.collect({ 'teamrocket_11_9_a.ts': '24' }, undefined, { downloaded: '2020-02-05 12:00' });
  await term.collect({ 'teamrocket_22_10_a.ts': '100' });
  expect(term.outcome()).toEqual([100, 100, undefined]);
});

it('recognizes an upload that an earlier version collected under the names that Canvas gave', async () => {
  const [first, second] = ['a', 'b'].map((letter) => `uploads/lab3/ada/${letter.repeat(12)}`);
  const rows = [first, second].map((path, i) => `lab3,ada,${path},,2020-02-06T22:59:00Z,staff,${i}\n`);
  const table = `lab,owner,repository,commit,submittedAt,timeSource,sequence\n${rows.join('')}`;
  const term = new DownloadTerm('', {
    ...{ 'submissions.csv': table, [`${second}/a.ts`]: '100' },
    ...{ [`${first}/a.ts`]: '24', [`${first}/scenarios-1.test.ts`]: '' },
  });
  await term.collect({ 'alderada_11_1_a.ts': '24', 'alderada_11_2_scenarios-1.test.ts': '' });
  expect([term.outcome()[0], term.read('submissions.csv')]).toEqual([100, table]);
});

it('no longer says that an unreadable upload may be the best once staff have chosen it', async () => {
  const term = new DownloadTerm('', { 'course.json': JSON.stringify({ ...COURSE, counts: 'best' }) });
  await term.collect({ 'alderada_11_1_a.ts': '60' }, times('06 20:00'));
  term.at('2020-02-10T12:00').decide('resit', 'lab3', '2020-02-13T23:59 cap 70');
  term.at('2020-03-01T12:00');
  await term.collect({ 'alderada_LATE_11_2_a.pdf': '' }, times('11 20:00'));
  const doubt = () => term.lab('ada').blockers.find(({ text }) => text.includes('may be the best'));
  const [, commit] = doubt().key.split(' ');
  term.write('choices.csv', `lab,owner,commit,reason\nlab3,ada,${commit},why\n`);
  expect(doubt()).toBeUndefined();
});
