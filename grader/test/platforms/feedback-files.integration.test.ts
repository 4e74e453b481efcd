import { existsSync, renameSync, rmSync } from 'node:fs';
import { afterEach, expect, it, vi } from 'vitest';
import { ignoredUploadLines } from '../../src/cli/staff/term/attention.ts';
import { deadlineCommand } from '../../src/cli/staff/term/deadline.ts';
import { htmlFile } from '../../src/platforms/feedback/html-file.tsx';
import { listFindings } from '../../src/term/gradebook/cases/list.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { personJson } from '../../src/term/report/person.ts';
import { DownloadTerm, worksheet, worksheetOfGroup } from './download-term.ts';

afterEach(() => vi.useRealTimers());

it("writes each student's pages, without commits and without a time that Canvas didn't give", async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80' });
  expect((await term.publish()).exitCode).toBe(0);
  const pages = term.files('feedback/lab3/students/ada');
  expect(Object.keys(pages)).toEqual(['lab3.html']);
  expect(pages['lab3.html']).toMatch(/Submitted\.<.*No correct node is suspected forever.*<h1>All scores/s);
  expect(Object.values(pages).join()).not.toMatch(/commit|push|repository|regrade/i);
  const before = term.files();
  await term.run('publish', '--lab', '3');
  expect(term.files()).toEqual(before);
});

it("tells a student who is held back why her upload can't be loaded", async () => {
  const term = new DownloadTerm().at('2020-02-07T08:00');
  term.write('course.json', JSON.stringify({ ...JSON.parse(term.read('course.json')), earlyVerdict: true }));
  await term.collect({ 'alderada_11_1_a.pdf': '', 'birchbo_22_2_a.ts': '70' });
  await term.run('publish', '--lab', '3');
  expect(term.files('feedback/lab3/students/ada')['lab3.html']).toMatch(/No code\..*that you uploaded/s);
  expect(term.files('feedback')['lab3/canvas.zip']).toContain('feedback_11_');
});

it('embeds pictures, and shows HTML as text', () => {
  const pages = { 'lab3.md': '![run](pictures/lab3/a.svg) <img src="x">', 'pictures/lab3/a.svg': '<svg/>' };
  const html = htmlFile('lab3', new Map(Object.entries(pages)));
  expect(html.match(/<img src="[^"]*/g)).toEqual([`<img src="data:image/svg+xml;base64,${btoa('<svg/>')}`]);
  expect(html).toContain('&lt;img');
});

it.each(['this', 'an earlier'])(
  'keeps the page that %s version wrote for a student who is held back',
  async (version) => {
    const term = new DownloadTerm();
    await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_22_2_a.ts': '70' });
    await term.publish();
    const before = term.files('feedback');
    const out = `${term.folder}/feedback/lab3`;
    rmSync(`${out}/students`, { recursive: true });
    if (version !== 'this') {
      renameSync(`${out}/sources`, `${out}/students`);
      rmSync(`${out}/.written`);
    }
    await term.collect({ 'alderada_11_3_a.pdf': '', 'birchbo_22_2_a.ts': '70' });
    expect(term.lab('ada').blockers).not.toEqual([]);
    expect(await term.run('publish', '--lab', '3')).toMatchObject({ exitCode: 0, stderr: '' });
    const aside = `${out}/moved-aside-1`;
    expect(existsSync(`${aside}/students/ada/lab3.md`)).toBe(version !== 'this');
    rmSync(aside, { recursive: true, force: true });
    expect(term.files('feedback')).toEqual({
      ...before,
      'lab3/.written': expect.any(String),
      'lab3/canvas.zip': expect.not.stringContaining('feedback_11_'),
    });
  },
);

it("names folders by Moodle's participants", async () => {
  const term = new DownloadTerm();
  const sheet = worksheetOfGroup([7, 'Ada Alder', ''], [8, 'Bo Birch', '', '-']);
  await term.collect({ 'Ada Alder_7_assignsubmission_file/a.ts': '80' }, sheet);
  await term.publish();
  const pages = term.files('feedback/lab3/moodle');
  expect(Object.keys(pages)).toEqual(
    ['Ada Alder_7', 'Bo Birch_8'].map((name) => `${name}_assignsubmission_file/lab3.html`),
  );
  expect(pages['Ada Alder_7_assignsubmission_file/lab3.html']).toMatch(/Submitted .*20:00/);
});

it("keeps what is personal out of a group's folder and of a partner's", async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  const sheet = worksheet([1, 'Ada Alder', 'north'], [2, 'Bo Birch', 'north']);
  await term.collect({ 'north_2_assignsubmission_file/a.ts': '80' }, sheet);
  term.decide('points', 'lab3', '5');
  await term.publish();
  const pages = term.files('feedback/lab3');
  expect(Object.keys(pages).filter((path) => path.startsWith('moodle'))).toEqual([
    'moodle/north_2_assignsubmission_file/lab3.html',
  ]);
  expect(Object.keys(pages).filter((path) => /why|\b85\b/.test(pages[path]))).toEqual([
    'sources/ada/scores.md',
    'students/ada/lab3.html',
  ]);
});

it("exports a student's own uploads, and purges all of them with the feedback", async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_22_2_a.ts': '70', 'nobody_44_3_a.ts': '1' });
  await term.publish();
  expect(JSON.parse(personJson(term.book(), 'ada')).uploads).toHaveLength(1);
  expect(planPurge(term.folder, '2021-01-01', term.course).paths).toEqual(
    expect.arrayContaining(['feedback', 'uploads.json', 'uploads/lab3']),
  );
});

it("forgets a student's Moodle folder when the worksheet shows that it is a namesake's", async () => {
  const term = new DownloadTerm();
  const files = { 'Ada Alder_7_assignsubmission_file/a.ts': '80' };
  await term.collect(files);
  await term.collect(files, worksheetOfGroup([7, 'Ada Alder', '', undefined, undefined, 'stranger']));
  expect(JSON.parse(term.read('uploads.json')).recipients).toEqual([]);
});

it("gives the examiner's comment only to its student, and the note to no one", async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  await term.collect({ 'north_11_1_a.ts': '80' });
  const row = (id, kind, reason) => `${id},ada,lab3,${kind},,${reason},ta,2020-02-28T10:00:00Z\n`;
  const rows = row('a1', 'oral-passed', 'Nervous') + row('a2', 'comment', 'Well explained');
  await term.write('adjustments.csv', `id,login,lab,kind,value,reason,by,at\n${rows}`).publish();
  const pages = term.files('feedback/lab3');
  const pagesWith = (text) => Object.keys(pages).filter((path) => pages[path].includes(text));
  expect([pagesWith('Well explained'), pagesWith('Nervous')]).toEqual([
    ['sources/ada/scores.md', 'students/ada/lab3.html'],
    [],
  ]);
});

it("reports an upload after the last day until a resit covers it, and tells the student the resit's cap", async () => {
  const term = new DownloadTerm();
  const upload = (points, time) =>
    term.collect({ 'Ada Alder_7_assignsubmission_file/a.ts': points }, worksheet([7, 'Ada Alder', '', time]));
  const lines = () => ignoredUploadLines(listFindings([term.lab('ada')]));
  await upload('20', '2020-02-06 20:00');
  term.at('2020-09-01T12:00');
  await upload('100', '2020-08-10 20:00');
  expect(lines()).toEqual([
    'Note: ada, lab3: 1 submission after the last day ignored',
    expect.stringContaining('resit'),
  ]);
  term.decide('resit', 'lab3', '2020-08-15T23:59 cap 70 from 2020-08-01T00:00');
  expect(lines()).toEqual([]);
  await term.publish();
  expect(term.read('feedback/lab3/students/ada/lab3.html')).toMatch(
    /Resit of Lab 3: .*, for at most 70 points\./,
  );
});

it('suggests --from when deadline has neither a token nor a download', async () => {
  const term = new DownloadTerm();
  const run = deadlineCommand(
    readPolicy(term.folder),
    { labs: [3], yes: true, sandbox: 'none', by: 'ta', private: term.folder },
    {},
  );
  await expect(run).rejects.toThrow(/GITHUB_TOKEN is not set.*--from/s);
});

it.each([
  ['passed later', 'oral-passed,'],
  ['revoked', 'revoke,a1'],
])('shows a failed oral exam as "%s" after %s', async (state, next) => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80' });
  const rows = `a1,ada,,oral-not-passed,,why,ta,2020-02-27T10:00:00Z\na2,ada,,${next},why,ta,2020-02-28T10:00:00Z\n`;
  await term.write('adjustments.csv', `id,login,lab,kind,value,reason,by,at\n${rows}`).run('report');
  expect(term.read('report/students/ada.html')).toContain(`>${state}<`);
});

it('puts no page of an individual lab into the folder of a group in Moodle', async () => {
  const term = new DownloadTerm('', { 'left.csv': 'login\nbo\n' });
  const sheet = worksheet([1, 'Ada Alder', 'north'], [2, 'Bo Birch', 'north']);
  await term.collect({ 'north_2_assignsubmission_file/a.ts': '80' }, sheet);
  expect((await term.publish()).stdout).toContain('No zip has the personal scores');
  const paths = Object.keys(term.files('feedback/lab3'));
  expect(paths).toContain('students/ada/lab3.html');
  expect(paths.filter((path) => path.startsWith('moodle'))).toEqual([]);
});
