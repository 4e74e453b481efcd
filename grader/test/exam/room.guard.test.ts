import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readBook } from '../../src/term/gradebook/book/book.ts';
import { attemptsIn } from '../../src/term/gradebook/tables/attempts.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { course2020 } from '../gradebook/records.ts';
import { launch, open, poll } from '../viewer/chromium.ts';
import { makeTerm, passing } from './term.ts';

const NOTE = 'never read <b>it</b>';

it('an exam goes from the queue to its outcome, and the student sees no answer', async () => {
  const folder = makeTerm([passing('north')]);
  const packet = (file = 'ada.json') => readFileSync(join(folder, 'oral/lab4/north', file), 'utf8');
  const server = await serveReport({ folder, by: 'Tia' });
  const browser = await launch();
  onTestFinished(() => browser.close().then(server.close));
  const { page, complaints } = await open(browser, server.address);
  const click = (role, name, on = page) => on.getByRole(role, { name, exact: true }).click();
  const prepare = async (name) => {
    await click('link', name);
    await click('button', 'Prepare the questions');
    await page.locator('.question[open]').waitFor();
  };
  await click('link', 'Hold an exam');
  const address = await page.getByText('Open the student’s window').getAttribute('href');
  expect(new URL(address).origin).not.toBe(new URL(server.address).origin);
  await prepare('Ada Lovelace');
  const { questions } = JSON.parse(packet());
  expect(questions.map(({ kind }) => kind).join()).toBe(
    'planted-bug,predict,needed-line,planted-bug,predict,theory',
  );

  expect(await (await fetch(address)).text()).not.toContain(questions[0].change.path);
  await page.locator('.question[open] > summary').click();
  const { page: student } = await open(browser, address);
  const { path, line, before, after } = questions[0].change;
  await student.locator(`[data-at="${line} ${path}"]`).click();
  for (const [text, verdict] of [
    [after, 'still fails'],
    [before, 'passes'],
  ]) {
    await student.getByRole('textbox').fill(text);
    await click('button', 'Run the check', student);
    await poll(() => page.locator('.question[open] .repaired').textContent()).toContain(verdict);
  }
  await click('button', 'Next step →', student);
  expect(await student.locator('.run output').textContent()).toMatch(/^\s*\d+\. /);
  if (process.env.SHOTS)
    for (const [name, one] of Object.entries({ page, student }))
      await one.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

  await page.getByLabel('Private note').fill(NOTE);
  await page.getByLabel('Comment for the student').fill('Read the acceptor again');
  await page.getByRole('heading', { level: 1 }).click();
  for (const { question, good, kind, change } of questions) {
    await poll(() =>
      student
        .locator('h2')
        .textContent()
        .catch(() => ''),
    ).toBe(question);
    const source = await (await fetch(address)).text();
    const shown = source
      .replace(/<[^>]*>/g, '')
      .replaceAll('&lt;', '<')
      .replaceAll('&quot;', '"')
      .replaceAll('&amp;', '&');
    for (const secret of [...good, 'never read', ...(kind === 'planted-bug' ? [change.before] : [])])
      expect(shown).not.toContain(secret);
    await page.keyboard.press(kind === 'theory' ? '3' : '1');
    // The next question waits for the examiner.
    expect(await (await fetch(address)).text()).toBe(source);
    await page.keyboard.press('s');
  }
  await page.reload();
  await page.getByLabel('failed').check();
  await click('button', 'Record');
  await page.getByText('failed (Tia)').waitFor();
  const [attempt, ...others] = attemptsIn(readBook(folder, course2020).adjustments);
  expect([attempt, others]).toMatchObject([
    { login: 'ada', outcome: 'failed', by: 'Tia', note: NOTE, comment: 'Read the acceptor again' },
    [],
  ]);
  expect(attempt.marks.map(([, mark]) => mark).join()).toBe('right,right,right,right,right,wrong');
  expect(await (await fetch(new URL('report/lecture.html', server.address))).text()).toContain('missed most');

  await prepare('Ada Lovelace');
  const subjects = [...questions, ...JSON.parse(packet()).questions].map(({ subject }) => subject);
  expect(new Set(subjects).size).toBe(12);
  expect(complaints).toEqual([]);
});
