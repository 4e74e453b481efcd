import { afterEach, expect, it, vi } from 'vitest';
import { planPurge } from '../../src/term/gradebook/actions/purge.ts';
import { personJson } from '../../src/term/report/person.ts';
import { DownloadTerm, worksheet } from './download-term.ts';

afterEach(() => vi.useRealTimers());

it("writes each student's pages, without commits and without a time that Canvas didn't give", async () => {
  const term = new DownloadTerm();
  await term.collect({ 'alderada_11_1_a.ts': '80' });
  expect((await term.publish()).exitCode).toBe(0);
  const pages = term.files('feedback/lab3/students/ada');
  expect(pages['lab3.md']).toMatch(/Uploaded\.\n.*No correct node is suspected forever/s);
  expect(Object.values(pages).join()).not.toMatch(/commit|push|repository|regrade/i);
  const before = term.files();
  await term.run('publish', '--lab', '3');
  expect(term.files()).toEqual(before);
});

it("names folders by Moodle's participants", async () => {
  const term = new DownloadTerm();
  const sheet = worksheet([7, 'Ada Alder', ''], [8, 'Bo Birch', '', '-']);
  await term.collect({ 'Ada Alder_7_assignsubmission_file/a.ts': '80' }, sheet);
  await term.publish();
  const pages = term.files('feedback/lab3/moodle');
  expect(Object.keys(pages)).toEqual(
    ['Ada Alder_7', 'Bo Birch_8'].flatMap((name) =>
      ['lab3', 'scores'].map((page) => `${name}_assignsubmission_file/${page}.md`),
    ),
  );
  expect(pages['Ada Alder_7_assignsubmission_file/lab3.md']).toMatch(/Uploaded .*20:00/);
});

it("keeps what is personal out of a group's folder and of a partner's", async () => {
  const term = new DownloadTerm('lab3,north,ada\nlab3,north,bo\n');
  const sheet = worksheet([1, 'Ada Alder', 'north'], [2, 'Bo Birch', 'north']);
  await term.collect({ 'north_2_assignsubmission_file/a.ts': '80' }, sheet);
  term.decide('points', 'lab3', '5');
  await term.publish();
  const pages = term.files('feedback/lab3');
  expect(Object.keys(pages).filter((path) => path.startsWith('moodle'))).toEqual([
    'moodle/north_2_assignsubmission_file/lab3.md',
  ]);
  expect(Object.keys(pages).filter((path) => /why|85/.test(pages[path]))).toEqual(['students/ada/scores.md']);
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
