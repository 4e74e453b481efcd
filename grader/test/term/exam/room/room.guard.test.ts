import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { readBook } from '../../../../src/term/gradebook/facts/book/book.ts';
import { attemptsIn } from '../../../../src/term/gradebook/facts/tables/attempts.ts';
import { serveReport } from '../../../../src/term/report/serve.ts';
import { launch, open, poll, violationsOf } from '../../../feedback/viewer/chromium.ts';
import { course2020 } from '../../../gradebook/records.ts';
import { makeTerm, passing } from '../term.ts';

const NOTE = 'never read\n<b>it</b>';
const SCREEN = { width: 1366, height: 768 };
const browser = await launch();
afterAll(() => browser.close());

const click = (page, role, name) => page.getByRole(role, { name, exact: true }).click();
const attemptsOf = (folder) => attemptsIn(readBook(folder, course2020).adjustments);

async function serve(folder, by) {
  const server = await serveReport({ folder, by });
  onTestFinished(server.close);
  return server;
}

/** Opens a student's exam from the queue, and the student's window. */
async function sitDown(server, name) {
  const { page, complaints } = await open(browser, server.address, SCREEN);
  await click(page, 'link', 'Hold an exam');
  await click(page, 'link', name);
  await page.getByText('The student’s window is not open').waitFor();
  const address = await page.getByText('Open the student’s window').getAttribute('href');
  expect(new URL(address).origin).not.toBe(new URL(server.address).origin);
  const { page: student } = await open(browser, address, SCREEN);
  await page.getByText('Only you see this report').waitFor();
  await page.getByRole('article', { name: 'Grade report' }).waitFor();
  await student.getByText('Please wait for a question.').waitFor();
  expect(await student.content()).not.toMatch(/Grade report|Lab grade/);
  return { page, student, complaints };
}

async function record(page, outcome, button = 'Record') {
  await page.getByLabel(outcome).check();
  await click(page, 'button', button);
}

it('an exam goes from the queue to its outcome, and the student sees no answer', async () => {
  const result = passing('north');
  const checks = result.more.checks.filter(({ id }) => !/adversary|reigns|^ex-/.test(id));
  const folder = makeTerm([{ ...result, more: { checks } }]);
  const server = await serve(folder, 'Tia');
  const { page, student, complaints } = await sitDown(server, 'Ada Lovelace');
  const other = await sitDown(server, 'Bob Byzantine');
  await click(page, 'button', 'Prepare the questions');
  await click(page, 'button', 'Start: 4 questions');
  const questionsOf = () =>
    JSON.parse(readFileSync(join(folder, 'oral/lab4/north/ada.json'), 'utf8')).questions;
  const questions = questionsOf();
  const { code } = JSON.parse(readFileSync(join(folder, 'oral/lab4/north/ada.json'), 'utf8'));
  await page.getByLabel('Private note').fill(NOTE);
  await page.getByLabel('Comment for the student').fill('Read the acceptor again');

  const ofKind = (kind) => questions.filter((one) => one.kind === kind);
  const asked = [...ofKind('predict'), ofKind('planted-bug')[0], ...ofKind('needed-line')];
  expect(asked).toHaveLength(4);
  for (const [i, { kind, question, good, change, fn }] of asked.entries()) {
    for (const one of [page, student])
      await poll(() => one.locator('h2').textContent()).toBe(question.replaceAll('`', ''));
    expect(await page.locator('#asked').innerHTML()).toBe(await student.locator('#asked').innerHTML());
    const shown = await student.locator('main').textContent();
    for (const secret of [...good, 'never read']) expect(shown).not.toContain(secret.replaceAll('`', ''));
    if (kind === 'planted-bug') {
      // Other lines may be the same.
      const countIn = (text) => text.split(change.before).length - 1;
      expect(countIn(shown)).toBe(countIn(code.map(({ text }) => text).join()) - 1);
      await click(page, 'button', 'Show the step');
      await student.locator('.event.wrong').first().waitFor();
      await click(page, 'button', 'Show the function');
      await student.locator(`.chosen[data-at="${fn.line} ${fn.path}"]`).waitFor();
      await student.locator(`[data-at="${change.line} ${change.path}"]`).click();
      for (const [text, verdict] of [
        [change.after, 'still fails'],
        [change.before, 'your original line'],
      ]) {
        await student.getByRole('textbox').fill(text);
        await click(student, 'button', 'Run');
        await poll(() => page.locator('output').textContent()).toContain(verdict);
      }
      expect(await page.getByLabel('Your repair').inputValue()).toBe(change.before);
      await click(student, 'button', 'messages.ts');
      await page.locator('[data-file="messages.ts"]').waitFor();
      for (const one of [page, student]) expect(await violationsOf(one)).toEqual([]);
    }
    const scrolling = () =>
      [...document.querySelectorAll('body *, html')]
        .filter(
          (one) =>
            one.scrollHeight > one.clientHeight + 1 &&
            (one.matches('html') || getComputedStyle(one).overflowY === 'auto'),
        )
        .filter((one) => !one.matches('.files, aside, #asked:has(.picture)'))
        .map((one) => one.tagName);
    for (const one of [page, student]) expect(await one.evaluate(scrolling)).toEqual([]);
    await page.getByRole('heading', { level: 1 }).click();
    await page.keyboard.press(i === 3 ? '3' : '1');
  }
  expect(await other.student.locator('h2').textContent()).toBe('Please wait for a question.');

  await page.getByText('Other questions').click();
  await page.getByRole('button', { name: /Code and authors/ }).click();
  await page.locator('.files b', { hasText: 'bob' }).first().waitFor({ state: 'attached' });
  await student.getByText('Your code of Lab 4').waitFor();
  expect(await student.locator('.files b').count()).toBe(0);
  await click(page, 'link', '← Oral exams');
  await student.getByText('Please wait for a question.').waitFor();
  await page.getByRole('cell', { name: 'interrupted or in progress (Tia)' }).waitFor();
  await click(page, 'link', 'Ada Lovelace');
  await record(page, 'Failed');
  await page.getByText('failed (Tia').waitFor();
  const [attempt, ...others] = attemptsOf(folder);
  expect([attempt, others]).toMatchObject([
    { login: 'ada', outcome: 'failed', by: 'Tia', note: NOTE, comment: 'Read the acceptor again' },
    [],
  ]);
  expect(attempt.marks.map(([, ...rest]) => rest)).toEqual([
    ['right'],
    ['right', ['step', 'function'], expect.objectContaining({ isRight: true })],
    ['right'],
    ['wrong'],
  ]);
  expect(await (await fetch(new URL('report/lecture.html', server.address))).text()).toContain('missed most');

  await click(page, 'link', 'Ada Lovelace');
  await click(page, 'button', 'Prepare the questions');
  await page.getByRole('button', { name: 'Start: 4 questions' }).waitFor();
  const subjects = [...questions, ...questionsOf()].map(({ subject }) => subject);
  expect(new Set(subjects).size).toBe(subjects.length);
  expect(readFileSync(join(folder, 'oral/lab4/north/ada.student.html'), 'utf8')).not.toContain('never read');
  expect(complaints).toEqual([]);
});

it('a draft survives the server and other questions, and both windows say when it is gone', async () => {
  const folder = makeTerm([{ owner: 'north', points: 70 }]);
  const server = await serveReport({ folder, by: 'Tia', sandbox: 'none' });
  const { page, student } = await sitDown(server, 'Ada Lovelace');
  await click(page, 'button', 'Prepare the questions');
  await page.getByRole('button', { name: /^Start/ }).click();
  await page.getByText('The student sees this column').waitFor();
  expect(await page.locator('#grades').isVisible()).toBe(false);
  await page.getByRole('button', { name: /^Partly/ }).click();
  await page.locator('#list i').waitFor();
  await page.getByLabel('Private note').fill(NOTE);
  // The server answers in order, so the note is saved once the marked question is shown again.
  await page.locator('#list button').first().click();
  await page.locator('#list [aria-current=true] i').waitFor();
  await student.getByText(await page.locator('h2').textContent()).waitFor();
  const shown = await student.locator('main').innerHTML();
  await click(page, 'button', 'Grade report');
  await page.getByRole('article', { name: 'Grade report' }).waitFor();
  expect(await violationsOf(page)).toEqual([]);
  const [tab] = await Promise.all([
    page.context().waitForEvent('page'),
    click(page, 'link', 'Full grade report'),
  ]);
  await tab.getByText('Lab grade =').waitFor();
  await page.getByText('The student sees this column').waitFor();
  expect(await page.locator('#grades').isVisible()).toBe(false);
  expect(await page.getByLabel('Private note').inputValue()).toBe(NOTE);
  expect(await student.locator('main').innerHTML()).toBe(shown);
  await server.close();
  for (const one of [page, student]) await one.getByText(/connection .* is lost/).waitFor();
  expect(await page.getByRole('button', { name: 'Record' }).isDisabled()).toBe(true);

  const file = join(folder, 'oral/lab4/north/ada.json');
  const packet = JSON.parse(readFileSync(file, 'utf8'));
  const questions = [{ ...packet.questions[0], question: 'Why?', topic: 'new' }, ...packet.questions];
  writeFileSync(file, JSON.stringify({ ...packet, questions }));
  const again = await sitDown(await serve(folder, 'Tia'), 'Ada Lovelace');
  expect(await again.page.getByLabel('Private note').inputValue()).toBe(NOTE);
  expect(await again.page.locator('#list button').allTextContents()).toEqual([
    expect.stringMatching(/^1\./),
    expect.stringMatching(/^partly2\./),
    ...questions.slice(2).map(() => expect.stringMatching(/^\d\./)),
  ]);
  expect(await again.student.locator('h2').textContent()).toBe('Please wait for a question.');
});

it('shows an outcome that was recorded meanwhile, and undoes one', async () => {
  const folder = makeTerm();
  const [first, second] = [
    await sitDown(await serve(folder, 'Tia'), 'Ada Lovelace'),
    await sitDown(await serve(folder, 'Ulf'), 'Ada Lovelace'),
  ];
  await record(first.page, 'Passed');
  await first.page.getByText('passed (Tia').waitFor();
  expect(await first.page.getByRole('status').textContent()).toMatch(/for ada: a passed oral exam\nada: /);
  const { page } = second;
  await page.getByLabel('Private note').fill(NOTE);
  await record(page, 'Failed');
  await page.getByText('Tia recorded “passed” during this exam').waitFor();
  expect(attemptsOf(folder)).toMatchObject([{ by: 'Tia' }]);
  await click(page, 'button', 'Record as another attempt');
  await page.getByText('failed (Ulf').waitFor();
  expect(attemptsOf(folder)).toMatchObject([{ by: 'Tia' }, { by: 'Ulf', note: NOTE }]);
  await page.locator('form', { hasText: 'failed (Ulf' }).getByRole('button').click();
  await poll(() => page.getByLabel('Private note').inputValue()).toBe(NOTE);
  expect(attemptsOf(folder)).toMatchObject([{ by: 'Tia' }]);
});
