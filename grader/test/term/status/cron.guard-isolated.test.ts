/** Lab 3 is due on 6 February, and closes on the 14th. */
import '../../term-model/mocks.ts';
import { rmSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { BrokenLab } from '../../../src/course/built-labs.ts';
import * as parseLabs from '../../../src/course/parse-labs.ts';
import { withLock } from '../../../src/files/lock.ts';
import { runCommand } from '../../run-command.ts';
import { reading } from '../../term-model/editions.ts';
import { Play } from '../../term-model/laws/play.ts';
import { plainTerm } from '../../term-model/lazy/rare-terms.ts';

/** These students pass Lab 3. */
async function start(logins = ['ann', 'Bob', 'cyd'], labs = ['lab3']) {
  const term = plainTerm(labs);
  const play = new Play({ ...term, rules: { ...term.rules, earlyVerdict: true } });
  const { office } = play;
  reading.overview = true;
  onTestFinished(() => {
    office.close();
    vi.useRealTimers();
    vi.restoreAllMocks();
  });
  const work = { kind: 'work', form: 'loose', lab: 'lab3', day: 0, minute: -600, code: 1 };
  await play.events(logins.map((who, i) => ({ ...work, who, revision: i + 1 })));
  vi.stubEnv('GITHUB_TOKEN', 'made-up');
  const cron = (day: string) => {
    play.setTime(Date.parse(`2020-02-${day}T05:00Z`));
    return runCommand(office.home, 'deadline', '--yes', '--org', 'course', '--private', office.folder);
  };
  return { play, office, cron, overview: () => office.read('report/index.html') };
}

it('mails a need once and then weekly, and again when it comes back', async () => {
  const { play, office, cron } = await start();
  const isMailed = async (day: string) => (await cron(day)).stderr.includes('marks.csv');
  office.write('marks.csv', 'login,exam\nann,101\n');
  expect(await isMailed('16')).toBe(true);
  expect([play.lab('ann', 'lab3').status, play.grade('ann').letter]).toEqual(['released', '']);
  expect((await office.run('report')).exitCode).toBe(2);
  office.write('marks.csv', 'login,exam\nBob,1\nann,101\n');
  expect(await cron('17')).toMatchObject({
    stderr: '',
    stdout: expect.stringMatching(/^— Run of 2020-02-17/),
  });
  expect([await isMailed('22'), await isMailed('23')]).toEqual([false, true]);
  play.writeMarks();
  expect(await cron('24')).toMatchObject({ stderr: expect.not.stringContaining('marks.csv'), exitCode: 0 });
  office.write('marks.csv', 'login\nann\n');
  expect(await isMailed('25')).toBe(true);
});

it('mails once that all grades are final', async () => {
  const { play, cron } = await start();
  expect((await cron('14')).stderr).toBe('');
  expect((await cron('15')).stderr).toMatch(/All 3 grades are final: .*grades\.csv.*archive.*crontab -e/s);
  play.world.isTokenExpired = true;
  expect((await cron('16')).stderr).not.toContain('final');
  play.world.isTokenExpired = false;
  for (const day of ['17', '28']) expect(await cron(day)).toMatchObject({ stderr: '', exitCode: 0 });
});

it('names students who are held back before the release, and those whose last chance is near', async () => {
  const { play, cron, overview } = await start(['ann', 'Bob']);
  await play.events([{ kind: 'outage', who: 'Bob', lab: 'lab3', day: 0, minute: 0, days: 2 }]);
  const held = await cron('07');
  expect(held.exitCode).toBe(1);
  for (const text of [held.stdout, held.stderr]) expect(text).toMatch(/Bob, lab3: .*can't be fetched/);
  expect(held.stderr).toContain('the remote end hung up');
  expect((await cron('12')).stderr).toBe('');
  const { stdout, stderr } = await cron('13');
  for (const text of [stdout, stderr, overview()]) expect(text).toMatch(/last chance.*14 February.*\(cyd\)/);
  expect((await cron('14')).stderr).toBe('');
});

it('mails a last chance although the token has expired, and releases nothing that it could not collect', async () => {
  const { play, cron } = await start(['ann', 'Bob']);
  await cron('07');
  play.world.isTokenExpired = true;
  const { stderr, exitCode } = await cron('13');
  expect(stderr).toMatch(/last chance.*\(cyd\).*token/s);
  expect([exitCode, play.lab('ann', 'lab3').status]).toEqual([2, 'draft']);
  play.world.isTokenExpired = false;
  expect(await cron('14')).toMatchObject({ stderr: '', exitCode: 0 });
});

it.each([
  ['course.json', '{', /05:00 UTC: .*invalid JSON/],
  ['exemptions.csv', 'lab,login,reason\n3,</div>$&,r\n', /06:00: .*&lt;\/div>\$&amp;/s],
])('shows on the overview that %s stops the run, until a run succeeds', async (file, text, reason) => {
  const { office, cron, overview } = await start([]);
  const rules = office.read('course.json');
  // The first failure comes before any report.
  for (const day of ['03', '04']) {
    const path = office.write(file, text);
    expect(await cron(day)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining(file) });
    expect(overview()).toMatch(reason);
    rmSync(path);
    office.write('course.json', rules);
    await office.run('report');
    expect(overview()).toMatch(reason);
    await cron(day);
    expect(overview()).toMatch(/<div id="last-run"><\/div>.*Students/s);
  }
});

it('shows on the overview that another run stops this one, until a run succeeds', async () => {
  const { office, cron, overview } = await start([]);
  const refused = await withLock(office.write('deadline.lock', ''), () => cron('03'));
  expect(refused).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('Another process') });
  expect(overview()).toMatch(/06:00: Another process/);
  await cron('03');
  expect(overview()).toMatch(/<div id="last-run"><\/div>.*Students/s);
});

it('releases one lab although another is broken, and then fails', async () => {
  const { play, cron, overview } = await start(['ann'], ['lab3', 'lab4']);
  const { readGradable } = parseLabs;
  vi.spyOn(parseLabs, 'readGradable').mockImplementation((course, number) => {
    if (number === 4) throw new BrokenLab('labs/lab4', 'a syntax error');
    return readGradable(course, number);
  });
  expect(await cron('20')).toMatchObject({ exitCode: 2, stderr: expect.stringContaining('a syntax error') });
  expect(['lab3', 'lab4'].map((lab) => play.lab('ann', lab).status)).toEqual(['released', 'draft']);
  expect(overview()).toContain('a syntax error');
});
