import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { serveReport } from '../../src/term/report/serve.ts';
import { launch } from '../feedback/viewer/chromium.ts';
import { type FileContents, resultFiles } from '../gradebook/folders.ts';
import {
  CASES,
  findingsIn,
  gradeByHand,
  groups,
  KINDS_WITH_REMEDIES,
  LATE,
  NOW,
  roster,
  TYPED,
  termWith,
} from './cases.ts';

let browser: Browser;
let page: Page;

beforeAll(async () => {
  vi.setSystemTime(NOW);
  browser = await launch();
  page = await browser.newPage();
});
afterAll(async () => {
  vi.useRealTimers();
  await browser?.close();
});

async function served(files: FileContents, use: (folder: string, pages: string) => Promise<void>) {
  const folder = termWith(files);
  const server = await serveReport({ folder, by: 'ta', grade: async () => gradeByHand(folder) });
  try {
    await use(folder, `${server.address}report/`);
  } finally {
    await server.close();
  }
}

const opened = (files: FileContents, path: string, use: (folder: string) => Promise<void>) =>
  served(files, async (folder, pages) => {
    await page.goto(pages + path);
    await use(folder);
  });

async function send(form, typed: Record<string, string> = TYPED, isRefused = false) {
  for (const input of await form.locator('input[required]').all())
    await input.fill(typed[await input.getAttribute('name')]);
  await Promise.all([isRefused || page.waitForEvent('load'), form.locator('button').click()]);
}
const formOf = (label: string) =>
  page.locator('form', { has: page.locator(`button:text-is("${label}")`) }).first();

/** A release is final, and results stay when they are graded. */
const FINAL = ['release', 'grade', 'grade-lab'];

/**
 * Runs in the browser, which parses the page and fills in the first form within `selector` without drawing anything. That takes a fraction of
 * the time of a click.
 */
function fillIn({ html, selector, typed }) {
  const form = new DOMParser().parseFromString(html, 'text/html').querySelector(`${selector} form`);
  for (const input of form.querySelectorAll('input[required]')) input.value = typed[input.name] ?? '';
  const button = form.querySelector('button');
  return {
    label: button.textContent,
    canSend: form.method === 'post' && form.checkValidity() && button.type === 'submit' && !button.disabled,
    fold: form.closest('details:not([open])')?.querySelector('summary').textContent,
    target: form.getAttribute('action') ?? '',
    fields: [...new FormData(form, button)],
  };
}

it.each(KINDS_WITH_REMEDIES)('settles %s with a form, and undoes it', (kind) =>
  served(CASES[kind], async (folder, pages) => {
    const address = `${pages}index.html`;
    let html = await (await fetch(address)).text();
    const post = async (selector: string) => {
      const { canSend, target, fields, ...form } = await page.evaluate(fillIn, {
        html,
        selector,
        typed: TYPED,
      });
      expect(canSend).toBe(true);
      const body = new URLSearchParams(fields);
      const response = await fetch(new URL(target, address), { method: 'POST', body });
      html = await response.text();
      expect([response.status, /role="alert".*?<\//s.exec(html)?.[0]]).toEqual([200, undefined]);
      return { ...form, action: body.get('action') };
    };
    const line = `data-kind="${kind}"`;
    const [{ waitsFor }] = findingsIn(folder, kind);
    const { fold, action } = await post(`[${line}]`);
    expect(fold).toEqual(waitsFor && expect.stringContaining('with nothing to decide'));
    expect(html).not.toContain(line);
    expect(findingsIn(folder, kind)).toEqual([]);
    if (FINAL.includes(action)) return;
    expect(await post('.activity')).toMatchObject({ label: 'Undo', fold: undefined });
    expect(html).toContain(line);
  }),
);

it('settles a folded finding with a click, and undoes it', () =>
  opened(CASES['running-attempt'], 'index.html', async () => {
    const line = page.locator('[data-kind="running-attempt"]');
    await page.getByText('with nothing to decide').click();
    await send(line.locator('form').first());
    expect(await line.count()).toBe(0);
    await send(formOf('Undo'));
    expect(await line.count()).toBe(1);
  }));

const GROUP = {
  ...roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,'),
  ...groups('3,north,ada', '3,north,bob'),
  ...resultFiles({ owner: 'north', at: LATE, points: 40, more: { flags: ['<b>a note</b>'] } }),
};

it('enters decisions for a group, shows errors beside what was typed, and lists notes only there', () =>
  opened(GROUP, 'submissions/lab3-north.html', async () => {
    const enter = async (label: string, typed = TYPED, isRefused = false) => {
      if (!(await formOf(label).isVisible())) await page.locator('.enter summary').click();
      await send(formOf(label), typed, isRefused);
    };
    const outcome = () => page.locator('.change span').first().textContent();
    await enter('Grant an extension', { ...TYPED, until: '2019-02-09T12:00' }, true);
    expect(await page.getByRole('alert').textContent()).toContain('has no effect');
    expect(await formOf('Grant an extension').getByLabel('Reason').inputValue()).toBe(TYPED.reason);
    await enter('Grant an extension');
    expect(await outcome()).toMatch(
      /^Done: north, Lab 3: Grant an extension.*ada, bob, Lab 3: deadline .* → .*→ 40 points, not passed/,
    );
    await enter('Open a resit', { ...TYPED, until: '2020-03-20T12:00' });
    expect(await page.locator('#adjustments-table tbody tr').count()).toBe(2);
    await enter('Exempt from the lab');
    expect(await outcome()).toContain('→ exempt');
    await send(page.locator('li', { hasText: 'Exemption: Our mistake' }).first().locator('form'));
    expect(await outcome()).toMatch(/ada.*→ 40 points/);
    expect(await page.locator('ul.plain').first().textContent()).toBe('<b>a note</b>');
    await page.getByRole('link', { name: 'Overview' }).click();
    expect(await page.locator('main').textContent()).not.toContain('a note');
  }));

it('shows what each button would make of the grade, and ignores a form that is sent again', () =>
  opened(CASES['worse-late-version'], 'labs/lab3.html', async (folder) => {
    expect(await page.locator('.preview').allTextContents()).toEqual([
      '→ 100 points',
      '→ 64 points, 1 late day',
    ]);
    const [request] = await Promise.all([
      page.waitForRequest((one) => one.method() === 'POST'),
      send(formOf('Count 100')),
    ]);
    await send(formOf('Undo'));
    await fetch(request.url(), { method: 'POST', body: request.postData() });
    expect(findingsIn(folder, 'worse-late-version')).toHaveLength(1);
  }));
