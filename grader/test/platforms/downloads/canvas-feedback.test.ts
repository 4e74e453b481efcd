import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, expect, it, vi } from 'vitest';
import { DownloadTerm, zip } from '../download-term.ts';

afterEach(() => vi.useRealTimers());

const NORTH = 'lab3,north,ada\nlab3,north,bo\n';
const filesOf = ({ folder }: DownloadTerm, name = 'canvas') =>
  unzipSync(readFileSync(`${folder}/feedback/lab3/${name}.zip`));

it('addresses the latest file of each student, and names the students without one', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '70' }, undefined, { downloaded: '2020-02-05 12:00' });
  await term.collect({
    'alderada_11_5_a.ts': '80',
    'birchbo_22_2_my.zip': zip({ 'a.ts': '75' }),
    'nobody_44_3_a.ts': '1',
  });
  expect((await term.publish()).stdout).toMatch(/Re-Upload.*canvas\.zip\n.*scores of cy \(/);
  const files = filesOf(term);
  const pageOf = (login: string) => term.read(`feedback/lab3/students/${login}/lab3.html`);
  expect(Object.keys(files)).toEqual(['feedback_11_5_lab3.html', 'feedback_22_2_lab3.zip']);
  expect(strFromU8(files['feedback_11_5_lab3.html'])).toContain(pageOf('ada'));
  expect(strFromU8(unzipSync(files['feedback_22_2_lab3.zip'])['lab3.html'])).toBe(pageOf('bo'));
});

it('repeats no page in the next zip, and keeps all of them for staff who skipped one', async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_22_2_a.ts': '70' });
  await term.publish();
  term.decide('points', 'lab3', '5');
  expect((await term.publish()).stdout).toContain('canvas-all.zip');
  expect((await term.publish()).stdout).toContain('has no new pages');
  expect(Object.keys(filesOf(term))).toEqual(['feedback_11_1_lab3.html']);
  expect(Object.keys(filesOf(term, 'canvas-all'))).toHaveLength(2);
});

it.each([[['north_11_1_a.ts']], [['alderada_11_1_a.ts']], [['alderada_11_1_a.ts', 'birchbo_22_1_a.ts']]])(
  'gives the group with %j one file, with nothing personal',
  async (names) => {
    const term = new DownloadTerm(NORTH);
    await term.collect(Object.fromEntries(names.map((name) => [name, '80'])));
    term.decide('points', 'lab3', '5');
    await term.publish();
    const pages = Object.values(filesOf(term)).map((bytes) => strFromU8(bytes));
    expect(pages).toEqual([expect.stringContaining('add up to 80')]);
    expect(pages[0]).not.toMatch(/why|85/);
  },
);

it("leaves out a file that students share in Canvas, but not in the course's groups", async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80', 'birchbo_22_1_a.ts': '80', 'cedarcy_33_2_a.ts': '70' });
  await term.publish();
  expect(Object.keys(filesOf(term))).toEqual(['feedback_33_2_lab3.html']);
});

it.each([
  ["under the group's name", { 'team_11_1_a.ts': '80' }],
  ['for a partner who has left', { 'alderada_11_1_a.ts': '80', 'birchbo_22_1_a.ts': '80' }],
])('sends no page of an individual lab to a file that Canvas lists %s', async (_, files) => {
  const term = new DownloadTerm('', { 'left.csv': 'login\nbo\n' });
  await term.collect({ ...files, 'cedarcy_33_2_a.ts': '70' });
  expect((await term.publish()).stdout).toContain('personal scores of ada (');
  expect(Object.keys(filesOf(term))).toEqual(['feedback_33_2_lab3.html']);
});
