import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { writeTermReport } from '../../../src/term/report/report.ts';
import { serveReport } from '../../../src/term/report/serve.ts';
import { gradedTerm, POINTS } from '../../demo-term/labs.ts';
import { launch } from '../../feedback/viewer/chromium.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';
import { failed } from '../../reports/results.ts';
import { scratchFolder } from '../../scratch-folder.ts';

/** An A4 page between the report's margins, in CSS pixels. */
const A4_WIDTH = Math.floor(((210 - 24) * 96) / 25.4);

const failureIn = (path: string) =>
  failed(0, 40, {
    id: 'store',
    title: 'Stores the promise',
    failure: {
      kind: 'thrown',
      message: 'no promise',
      place: { path, line: 1, column: 1, fn: 'promise' },
      suspects: [{ path, line: 1, fn: 'promise', reason: 'a change here repairs it', evidence: 'repair' }],
      chain: [
        { text: 'It threw here:', lines: [{ path, line: 1, code: 'promise();', values: [], rank: 0 }] },
      ],
      counterexample: [],
      run: {
        steps: 1,
        trace: {
          schema: 'trace/1',
          nodes: [0],
          length: 1,
          steps: [
            { step: 1, time: 0, node: 0, event: { type: 'timer', name: 't' }, effects: [], clock: [1] },
          ],
        },
        evidence: { steps: [{ step: 1, role: 'context', changes: ['myCount = 1'] }] },
      },
    },
  });

let browser: Browser;
const folder = scratchFolder();
const browserErrors: string[] = [];

beforeAll(async () => {
  gradedTerm(join(folder, 'term'), { students: 24, groups: 10, seed: 0 }, [failureIn('a.ts')]);
  writeTermReport(readBook(join(folder, 'term'), course2020), POLICY_2020, undefined);
  browser = await launch();
});

afterAll(() => browser?.close());

async function open(path: string, more: Parameters<Browser['newPage']>[0] = {}): Promise<Page> {
  const page = await browser.newPage({ offline: true, ...more });
  page.on('console', (message) => browserErrors.push(`${path}: ${message.text()}`));
  page.on('pageerror', (error) => browserErrors.push(`${path}: ${error.message}`));
  page.on('requestfailed', (request) => browserErrors.push(`${path}: requested ${request.url()}`));
  await page.goto(pathToFileURL(join(folder, 'term', 'report', path)).href);
  return page;
}

/** The violations that axe-core reports, with the elements. */
async function violationsOf(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const results = await page.evaluate<axe.AxeResults>('axe.run()');
  return results.violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}

const PAGES = [
  'index.html',
  'policy.html',
  'labs/lab4.html',
  'submissions/lab4-group-01.html',
  'students/ada-aasen.html',
];

describe('the pages of a report, in a browser', () => {
  it("explain a failure to the class without a student's code", async () => {
    const page = await open('lecture.html');
    expect(await page.locator('.sentence').allTextContents()).toContain('No promise.');
    expect(await page.locator('.picture .event').count()).toBeGreaterThan(0);
    expect(await page.content()).not.toContain('myCount');
    expect(await page.locator('main').innerText()).not.toContain('a.ts');
    await page.close();
  });

  it.each(PAGES)('are accessible, load offline, and fit phones and A4 paper: %s', async (path) => {
    const page = await open(path, { viewport: { width: 380, height: 800 } });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(380);
    expect(await violationsOf(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOf(page)).toEqual([]);
    await page.setViewportSize({ width: A4_WIDTH, height: 1000 });
    await page.emulateMedia({ media: 'print' });
    const right = await page.$$eval('main *', (all) =>
      Math.max(...all.map((one) => one.getBoundingClientRect().right)),
    );
    expect(right).toBeGreaterThan(0);
    expect(right).toBeLessThanOrEqual(A4_WIDTH + 1);
    await page.close();
    expect(browserErrors).toEqual([]);
  });

  it('have no dead links, and link to lines of the policy', () => {
    const root = join(folder, 'term', 'report');
    const pages = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((name) =>
      name.endsWith('.html'),
    );
    const texts = new Map(pages.map((name) => [name, readFileSync(join(root, name), 'utf8')]));
    const dead: string[] = [];
    for (const [name, html] of texts) {
      for (const [, href] of html.matchAll(/<a [^>]*?href="([^"]*)"/g)) {
        const [path = '', anchor] = href!.split('#');
        const target = texts.get(path === '' ? name : posix.join(posix.dirname(name), path));
        if (target === undefined || (anchor !== undefined && !target.includes(`id="${anchor}"`)))
          dead.push(`${name}: ${href}`);
      }
    }
    expect(dead).toEqual([]);
    const line = POLICY_2020.split('\n').findIndex((text) => text.includes('"free": 5')) + 1;
    expect(texts.get('students/ada-aasen.html')).toContain(`href="../policy.html#L${line}"`);
    expect(texts.get('policy.html')).toContain('You have 5 slip days');
  });

  it('escape names, and sort columns numerically with missing values last', async () => {
    const page = await open('index.html');
    const column = (index: number) =>
      page.locator(`#students tbody tr td:nth-child(${index})`).allTextContents();
    const names = await column(1);
    expect(names).toContain('<img src=x onerror=alert(1)>, Eve');
    expect(names).toContain('Trudy \\u{202e}gnp.exe');
    const headers = await page.locator('#students thead th').allTextContents();
    await page.locator('#students thead').getByRole('button', { name: 'Lab grade' }).click();
    const grades = await column(headers.indexOf('Lab grade') + 1);
    const numbers = grades.filter((text) => text !== 'none').map(Number);
    expect(numbers).toEqual([...numbers].sort((a, b) => a - b));
    expect(grades.at(-1)).toBe('none');
    await page.close();
  });

  it('find students by result, group and student id, from every page', async () => {
    const page = await open('students/ada-aasen.html');
    await page.keyboard.press('/');
    await page.keyboard.type('group-02');
    await page.keyboard.press('Enter');
    await page.waitForURL(/index\.html\?q=group-02$/);
    const found = page.locator('#students tbody tr:visible');
    expect(await found.count()).toBeGreaterThan(0);
    expect(await found.count()).toBeLessThan(24);

    const search = page.getByRole('searchbox');
    await search.fill('passed');
    const results = await found.locator('td.w .verdict').allTextContents();
    expect(new Set(results)).toEqual(new Set(['passed']));
    await search.fill('');
    await page.getByRole('button', { name: /^Not passed \d/ }).click();
    expect(await found.count()).toBeGreaterThan(0);
    for (const row of await found.allTextContents()) expect(row).toContain('not passed');
    await page.getByRole('button', { name: /^All \d/ }).click();

    await search.fill('240001');
    expect(await found.count()).toBe(1);
    expect(await found.locator('mark').allTextContents()).toEqual(['240001']);
    expect(await page.locator('.chips [aria-pressed=true]').textContent()).toBe('All 1');
    expect((await found.boundingBox()).y).toBeLessThan(300);
    await search.fill('(');
    expect(new Set(await found.locator('mark').allTextContents())).toEqual(new Set(['(']));
    await search.fill('240001');
    await search.press('Enter');
    expect(await page.locator('h1').textContent()).toBe('Ada Aasen');
    await page.close();
  });
});

it('report --serve records points and a comment, and shows them at once', async () => {
  const term = scratchFolder();
  cpSync(join(folder, 'term'), term, { recursive: true });
  const server = await serveReport({ folder: term, by: 'Tove' });
  try {
    const page = await browser.newPage();
    await page.goto(`${server.address}report/submissions/lab4-group-01.html`);
    expect(await violationsOf(page)).toEqual([]);
    const card = page.locator('#store');
    expect(Object.keys(POINTS)).toContain(await card.locator('.line.wrong code').textContent());
    expect(await card.locator('.sentence').textContent()).toBe('No promise.');
    // The marked line is the only excerpt.
    expect(await card.locator('.explanation').textContent()).toMatch(
      /a\.ts:1 +promise.*A change here repairs it/s,
    );
    expect(await card.locator('.chain').count()).toBe(0);
    await card.getByLabel('Points').fill('2.5');
    await card.getByLabel('Comment').fill('It is stored later');
    await card.getByRole('button', { name: 'Record' }).click();
    await page.locator('#adjustments-table tbody tr', { hasText: 'It is stored later' }).first().waitFor();
    const rows = await page.locator('#adjustments-table tbody tr').allTextContents();
    expect(rows.length).toBeGreaterThan(0);
    expect(rows.every((row) => /\+2\.5 pointsstore: It is stored laterTove/.test(row))).toBe(true);
    const other = await fetch(server.address.replace(/\/[^/]+\/$/, '/guess/'));
    expect(other.status).toBe(404);
  } finally {
    await server.close();
  }
});
