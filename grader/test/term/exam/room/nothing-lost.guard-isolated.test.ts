/** What an examiner enters in the room reaches the record, or the page says why not. */
import type { Page } from 'playwright-core';
import { afterAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { poolOf, readCode } from '../../../../src/term/exam/pool.ts';
import { readBook } from '../../../../src/term/gradebook/facts/book/book.ts';
import { attemptsIn } from '../../../../src/term/gradebook/facts/tables/attempts.ts';
import { personJson } from '../../../../src/term/report/person.ts';
import { serveReport } from '../../../../src/term/report/serve.ts';
import { launch, open, poll } from '../../../feedback/viewer/chromium.ts';
import { course2020 } from '../../../gradebook/records.ts';
import { makeTerm } from '../term.ts';

vi.mock('../../../../src/term/exam/pool.ts');

const LINE = 'if (round<b) promise();';
const BUG = {
  ...{ kind: 'planted-bug', topic: 'promises', subject: 'promises', question: 'Find it.', good: ['Line 1'] },
  change: { path: 'a.ts', line: 1, before: LINE, after: 'promise();' },
};

beforeEach(() => {
  readCode.mockResolvedValue({ read: { judged: [{ path: 'a.ts', text: LINE }] }, missing: [] });
  poolOf.mockResolvedValue([BUG]);
});

const browser = await launch();
afterAll(() => browser.close());

const press = (page: Page, name: RegExp) => page.getByRole('button', { name }).click();
const leave = (page: Page, name: RegExp) => Promise.all([page.waitForEvent('load'), press(page, name)]);
const noteOf = (page: Page) => page.getByLabel('Private note');
const commentOf = (page: Page) => page.getByLabel('Comment for the student');
const textsOf = (page: Page) => Promise.all([noteOf(page).inputValue(), commentOf(page).inputValue()]);

async function room() {
  const folder = makeTerm();
  const server = await serveReport({ folder, by: 'Tia', sandbox: 'none' });
  onTestFinished(server.close);
  const tab = async (path = 'exam/ada.html') => {
    const { page } = await open(browser, server.address + path);
    onTestFinished(() => page.close());
    return page;
  };
  const book = () => readBook(folder, course2020);
  return { tab, book, page: await tab(), attempts: () => attemptsIn(book().adjustments) };
}

/** The first question is shown, and both texts are saved. */
async function begun() {
  const one = await room();
  await leave(one.page, /^Prepare/);
  await press(one.page, /^Start/);
  await write(noteOf(one.page), 'my note');
  await write(commentOf(one.page), 'my comment');
  return one;
}

async function write(box, text: string) {
  await box.fill(text);
  await poll(() => box.textContent()).toBe(text);
}

async function record(page: Page, outcome: string) {
  await page.getByLabel(outcome).check();
  await leave(page, /^Record/);
}

async function discard(page: Page) {
  await page.getByText('Start over…').click();
  await leave(page, /^Discard/);
}

it('keeps the texts that another tab has discarded or replaced, once it says so', async () => {
  const { page, tab } = await begun();
  const reloadAfter = async (act: () => Promise<unknown>) => {
    await act();
    await page.getByText('your text stays').first().waitFor();
    await page.reload();
    const texts = await textsOf(page);
    await poll(() => page.locator('textarea').allTextContents()).toEqual(texts);
    return texts;
  };
  const other = await tab();
  await discard(other);
  expect(await textsOf(other)).toEqual(['', '']);
  expect(await reloadAfter(() => press(page, /^Right/))).toEqual(['my note', 'my comment']);

  // This time the rating is refused.
  await page.locator('#list button').click();
  await page.locator('.marks').waitFor();
  await other.reload();
  await discard(other);
  await write(noteOf(other), 'other note');
  expect(await reloadAfter(() => press(page, /^Wrong/))).toEqual(['other note\nmy note', 'my comment']);

  await page.getByLabel('Passed').check();
  await write(noteOf(page), 'last note');
  await other.reload();
  await discard(other);
  expect(await reloadAfter(() => press(page, /^Record/))).toEqual(['last note', 'my comment']);

  await discard(page);
  expect(await textsOf(page)).toEqual(['', '']);
});

it('brings back the ratings and texts of an undone outcome, with what was entered since', async () => {
  const { page, tab, attempts } = await begun();
  await press(page, /^Right/);
  await page.locator('#list i').waitFor();
  await record(page, 'Failed');
  const again = await tab();
  await again.getByText('failed (Tia').waitFor();
  expect(await textsOf(again)).toEqual(['', '']);
  await again.getByLabel('Passed').check();
  await write(noteOf(again), 'wrong button');
  await leave(again, /^Undo/);
  await leave(again, /^Record/);
  expect(attempts()).toMatchObject([
    {
      ...{ outcome: 'passed', note: 'my note\nwrong button', comment: 'my comment' },
      marks: [[expect.stringContaining('promises'), 'right']],
    },
  ]);
});

it('refuses an absence while the questions are being prepared, and records it afterward', async () => {
  const { page, attempts } = await room();
  let finish: (pool: unknown) => void;
  poolOf.mockReturnValue(
    new Promise((resolve) => {
      finish = resolve;
    }),
  );
  await press(page, /^Prepare/);
  await page.getByLabel('Absent').check();
  await page.getByText('Saved, not recorded yet').waitFor();
  await press(page, /^Record/);
  expect(await page.locator('.outcome [role=alert]').allTextContents()).toEqual([
    expect.stringMatching(/^Not done: “Prepare the questions” is still running/),
  ]);
  finish([BUG]);
  await page.getByRole('button', { name: /^Start/ }).waitFor();
  expect(attempts()).toEqual([]);
  await leave(page, /^Record/);
  expect(attempts()).toMatchObject([{ outcome: 'absent' }]);
});

it.each([
  ['right', /^Right/],
  ['open', undefined],
])('records a repair and its verdict with the rating "%s", and shows them', async (mark, button) => {
  const { page, tab, book, attempts } = await begun();
  await page.locator('[data-at="1 a.ts"]').click();
  await page.getByLabel('Your repair').fill(LINE);
  await press(page, /^Run/);
  await page.getByText('your original line').waitFor();
  if (button) await press(page, button);
  if (button) await page.locator('#list i').waitFor();
  await record(page, 'Passed');
  const repair = { line: `a.ts:1  ${LINE}`, verdict: 'Right: this is your original line.', isRight: true };
  expect(attempts()).toMatchObject([{ marks: [[expect.any(String), mark, [], repair]] }]);
  expect(personJson(book(), 'ada')).toContain(LINE);
  for (const path of ['exam/ada.html', 'report/students/ada.html']) {
    const shown = (await tab(path)).getByText(repair.verdict).first();
    expect(await shown.textContent()).toContain(LINE);
  }
});
