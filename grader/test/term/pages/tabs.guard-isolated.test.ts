/** A page changes only what it has seen, shows the result of its own action, and keeps what was typed. */
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { notRevoked } from '../../../src/course/policy/adjustments.ts';
import { takeBack } from '../../../src/term/gradebook/decisions/take-back.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { attemptsIn } from '../../../src/term/gradebook/facts/tables/attempts.ts';
import { serveReport } from '../../../src/term/report/serve.ts';
import { launch, poll } from '../../feedback/viewer/chromium.ts';
import { resultFiles } from '../../gradebook/folders.ts';
import { course2020 } from '../../gradebook/records.ts';
import { CASES, findingsIn, ON_TIME, roster, TYPED, termIn, termWith } from '../../remedies/cases.ts';
import { Desk } from '../../remedies/desk.ts';
import { makeTerm } from '../exam/term.ts';

const disk = vi.hoisted(() => ({ code: '' }));
vi.mock('../../../src/term/gradebook/facts/store/change.ts', async (original) => {
  const real = await original<typeof import('../../../src/term/gradebook/facts/store/change.ts')>();
  const changeFolder = (...given: Parameters<typeof real.changeFolder>) => {
    if (disk.code)
      throw Object.assign(new Error(`${disk.code}: write`), { code: disk.code, syscall: 'write' });
    return real.changeFolder(...given);
  };
  return { ...real, changeFolder };
});

const browser = await launch();
afterAll(() => browser.close());
const context = await browser.newContext({ viewport: { width: 1366, height: 700 } });
context.setDefaultTimeout(200_000);

async function serve(folder: string, by = 'Tia', grade = async () => true) {
  const server = await serveReport({ folder, by, sandbox: 'none', grade });
  onTestFinished(server.close);
  return server;
}

async function tab({ address }, path: string): Promise<Page> {
  const page = await context.newPage();
  onTestFinished(() => page.close());
  await page.goto(address + path);
  return page;
}

function breakDisk(code: string): void {
  disk.code = code;
  onTestFinished(() => {
    disk.code = '';
  });
}

const loading = (page: Page, act: Promise<unknown>) => Promise.all([page.waitForEvent('load'), act]);

/** The text of an element, which must be within the window. */
async function inSight(element): Promise<string> {
  const { y, height } = await element.boundingBox();
  expect([y > -1, y + height < 701]).toEqual([true, true]);
  return element.textContent();
}

describe('the report', () => {
  const ADA = 'report/submissions/lab3-ada.html';
  const term = () =>
    termWith({
      ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
      ...resultFiles(...['ada', 'bob'].map((owner) => ({ owner, at: ON_TIME, points: 80 }))),
    });
  const pointsIn = (folder: string) =>
    notRevoked(termIn(folder).book.adjustments).map(({ login, reason }) => `${login}: ${reason}`);
  const formOf = (page: Page) => page.locator('form.answer:has([name=points])').last();
  const commentOf = (page: Page) => formOf(page).getByLabel('Comment');

  async function type(page: Page, comment: string) {
    await formOf(page).getByLabel('Points').fill('2');
    await commentOf(page).fill(comment);
  }
  async function give(page: Page, comment: string) {
    await type(page, comment);
    await loading(page, formOf(page).getByRole('button').click());
  }
  async function refusal(page: Page): Promise<string> {
    await formOf(page).getByRole('button').click();
    return inSight(formOf(page).getByRole('alert'));
  }

  it.each(['tab', 'server'])(
    'refuses points after those of another %s, and keeps the text',
    async (other) => {
      const folder = term();
      const server = await serve(folder);
      const page = await tab(server, `${ADA}#adjustments`);
      await give(await tab(other === 'tab' ? server : await serve(folder, 'Ulf'), ADA), 'first');
      await type(page, 'first');
      expect(await refusal(page)).toContain('already recorded');
      await type(page, 'second');
      expect(await refusal(page)).toContain('out of date');
      expect([await commentOf(page).inputValue(), pointsIn(folder)]).toEqual(['second', ['ada: first']]);
      await page.reload();
      await loading(page, formOf(page).getByRole('button').click());
      expect(await inSight(page.locator('.change'))).toContain('Done: ada');
      expect([await commentOf(page).inputValue(), pointsIn(folder)]).toEqual([
        '',
        ['ada: first', 'ada: second'],
      ]);
    },
  );

  it.each([
    ['identical-code', 'Dismiss the suspicion', 'Record misconduct, with', 'tab'],
    ['identical-code', 'Record misconduct, with', 'Dismiss the suspicion', 'server'],
    ['distant-extension', 'Keep the deadline', 'Correct the date', 'server'],
    ['ignored-points', 'Keep the grade', 'Lift the limit', 'tab'],
  ])(
    'in the case %s, refuses after “%s” the button “%s” of another %s',
    async (kind, first, second, other) => {
      const folder = termWith(CASES[kind]);
      const server = await serve(folder);
      const formFor = async (from, label: string) => {
        const page = await tab(from, 'report/index.html');
        for (const fold of await page.locator(`[data-kind=${kind}] summary`).all()) await fold.click();
        const form = page.locator(`[data-kind=${kind}] form`, { hasText: label }).first();
        for (const input of await form.locator('input[required]').all())
          await input.fill(TYPED[await input.getAttribute('name')]);
        return form;
      };
      const own = await formFor(server, first);
      const stale = await formFor(other === 'tab' ? server : await serve(folder, 'Ulf'), second);
      await loading(own.page(), own.getByRole('button').click());
      const recorded = () => termIn(folder).book.decisions.all.map(({ id }) => id);
      const before = recorded();
      await stale.getByRole('button').click();
      expect(await inSight(stale.getByRole('alert'))).toContain('its case was decided');
      expect(recorded()).toEqual(before);
    },
  );

  it('takes a decision back on the page of its student, after a restart', async () => {
    const folder = termWith(CASES['identical-code']);
    new Desk(folder).send({ action: 'dismiss', owner: '', pair: 'ada,bob' });
    const page = await tab(await serve(folder), 'report/students/bob.html');
    await loading(page, page.getByRole('button', { name: 'Take back the confirmation' }).click());
    expect(findingsIn(folder, 'identical-code')[0].cases).toHaveLength(2);
    await loading(page, page.getByRole('button', { name: 'Restore the confirmation' }).click());
    expect(findingsIn(folder, 'identical-code')).toEqual([]);
  });

  it('undoes the decision of its own tab, also on another page', async () => {
    const folder = term();
    const server = await serve(folder);
    const [page, other] = [await tab(server, ADA), await tab(server, ADA.replace('ada', 'bob'))];
    await give(page, 'mine');
    await give(other, 'theirs');
    await page.goto(`${server.address}report/index.html`);
    await loading(page, page.locator('.activity').getByRole('button').click());
    expect(await page.locator('.activity').textContent()).toMatch(/^Undone: ada/);
    expect(pointsIn(folder)).toEqual(['bob: theirs']);
  });

  it('keeps a text through the back button and another form, and records a double click once', async () => {
    const folder = term();
    const server = await serve(folder);
    const page = await tab(server, ADA);
    await type(page, 'kept');
    await page.goto(`${server.address}report/index.html`);
    await page.goBack();
    await page.locator('.enter summary').click();
    const exemption = page.locator('.enter form:has([value=exemption])');
    await exemption.getByLabel('Reason').fill('ill');
    await loading(page, exemption.getByRole('button').click());
    await loading(page, page.locator('.activity').getByRole('button').click());
    await loading(page, formOf(page).getByRole('button').dblclick());
    expect(pointsIn(folder)).toEqual(['ada: kept']);
  });

  it('shows a text whose case another tab has settled', async () => {
    const server = await serve(termWith(CASES['no-time']));
    const [page, other] = [await tab(server, 'report/index.html'), await tab(server, 'report/index.html')];
    const form = '[data-kind=no-time] form:has([name=at])';
    await page.locator(`${form} [name=at]`).first().fill('2020-02-01T10:00');
    await other.locator(`${form} [name=at]`).first().fill('2020-02-02T10:00');
    await loading(other, other.locator(`${form} button`).first().click());
    await page.reload();
    expect(await inSight(page.getByRole('alert'))).toContain('2020-02-01T10:00');
  });

  it('says that grading failed only in the tab that asked for it', async () => {
    const server = await serve(termWith(CASES['not-graded']), 'Tia', async () => false);
    const page = await tab(server, 'report/index.html');
    const button = page.locator('form:has([value^=grade]) button').first();
    await loading(page, button.dispatchEvent('click'));
    const other = await tab(server, 'report/index.html');
    const isShown = (one: Page) => one.getByText('Some work has no final score').isVisible();
    expect([await isShown(page), await isShown(other)]).toEqual([true, false]);
  });

  it('releases only the scores that it showed', async () => {
    const folder = term();
    const server = await serve(folder);
    const page = await tab(server, 'report/labs/lab3.html');
    const release = page.getByRole('button', { name: /^Release/ });
    await give(await tab(server, ADA), 'meanwhile');
    await release.click();
    expect(await inSight(page.getByRole('alert'))).toContain('Nothing was released');
    await page.reload();
    await loading(page, release.click());
    expect(termIn(folder).book.releases).toHaveLength(1);
  });

  it('keeps the text if the disk is full or the server is gone', async () => {
    const server = await serve(term());
    const page = await tab(server, ADA);
    await type(page, 'kept');
    breakDisk('ENOSPC');
    expect(await refusal(page)).toBe('Not saved: the disk is full. Fix that, and try again.');
    await server.close();
    expect(await refusal(page)).toContain('The server didn’t answer');
    expect(await commentOf(page).inputValue()).toBe('kept');
  });
});

describe('the exam', () => {
  const ADA = 'exam/ada.html';
  const rowsIn = (folder: string) => readBook(folder, course2020).adjustments;
  const press = (page: Page, name: RegExp) => page.getByRole('button', { name }).click();
  const noteOf = (page: Page) => page.getByLabel('Private note');
  const warningOf = (page: Page) => page.locator('#saved').getByRole('alert');

  async function write(page: Page, note: string) {
    await noteOf(page).fill(note);
    await poll(() => noteOf(page).textContent()).toBe(note);
  }
  async function rate(page: Page, mark: RegExp) {
    await page.locator('#list button').first().click();
    await press(page, mark);
  }
  async function record(page: Page, outcome: string) {
    await page.getByLabel(outcome).check();
    await press(page, /^Record/);
  }
  async function prepared() {
    const folder = makeTerm([{ owner: 'north', points: 70 }]);
    const server = await serve(folder);
    const page = await tab(server, ADA);
    await loading(page, press(page, /^Prepare/));
    return { folder, server, page };
  }

  it.each(['tab', 'server'])('keeps both notes, and records no rating of another %s unseen', async (kind) => {
    const { folder, server, page } = await prepared();
    const other = await tab(kind === 'tab' ? server : await serve(folder), ADA);
    await write(page, 'first');
    await rate(page, /^Right/);
    await page.locator('#list i').waitFor();
    await noteOf(other).fill('second');
    expect(await inSight(warningOf(other))).toContain('changed in another tab');
    await rate(other, /^Wrong/);
    await record(other, 'Failed');
    await other.locator('.outcome > [role=alert]').waitFor();
    await inSight(other.locator('.outcome > [role=alert]'));
    await other.reload();
    await poll(() => noteOf(other).textContent()).toBe('first\nsecond');
    expect(await other.locator('#list i').textContent()).toBe('right');
    await rate(other, /^Wrong/);
    await other.locator('#list i.bad').waitFor();
    await record(page, 'Passed');
    await page.locator('.outcome > [role=alert]').waitFor();
    expect(rowsIn(folder)).toEqual([]);
    await loading(other, record(other, 'Failed'));
    expect(attemptsIn(rowsIn(folder))).toMatchObject([
      { note: 'first\nsecond', marks: [[expect.any(String), 'wrong']] },
    ]);
  });

  it('shows the draft and a colleague’s outcome after a reload, and undoes a whole attempt', async () => {
    const { folder, page } = await prepared();
    await page.getByLabel('Comment for the student').fill('Well done');
    await write(page, 'mine');
    await rate(page, /^Right/);
    await page.locator('#list i').waitFor();
    const colleague = await tab(await serve(folder, 'Ulf'), ADA);
    await loading(colleague, record(colleague, 'Absent'));
    await page.reload();
    await page.locator('#list', { hasText: 'right' }).waitFor();
    expect(await inSight(page.getByRole('alert'))).toContain('Ulf recorded “absent”');
    expect(await noteOf(page).inputValue()).toBe('mine');
    await loading(page, record(page, 'Passed'));
    const kinds = () => notRevoked(rowsIn(folder)).map(({ kind }) => kind);
    const all = ['oral-absent', 'oral-passed', 'comment', 'marks'];
    expect(kinds()).toEqual(all);
    await loading(page, page.locator('form', { hasText: 'passed (Tia' }).getByRole('button').click());
    expect([kinds(), await noteOf(page).inputValue()]).toEqual([['oral-absent'], 'mine']);
    const { id, at } = rowsIn(folder).find(({ kind }) => kind === 'revoke');
    const book = readBook(folder, course2020);
    takeBack(book, [book.decisions.withId(id)], 'r', { by: 'Tia', at });
    expect(kinds()).toEqual(all);
  });

  it('keeps a note that a read-only disk refused, and says if it is unsaved when the server is gone', async () => {
    const server = await serve(makeTerm());
    const page = await tab(server, ADA);
    breakDisk('EROFS');
    await noteOf(page).fill('kept');
    expect(await inSight(warningOf(page))).toContain('Not saved: the file system is read-only.');
    disk.code = '';
    await page.reload();
    await poll(() => noteOf(page).textContent()).toBe('kept');
    breakDisk('EROFS');
    await noteOf(page).fill('kept too');
    await server.close();
    expect(await inSight(page.getByText('their last changes are not saved'))).toContain('Copy your note');
    expect(await noteOf(page).isEnabled()).toBe(true);
  });
});
