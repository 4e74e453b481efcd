import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compare } from '../../src/term/similarity/compare.ts';
import { similarityPages } from '../../src/term/similarity/pages.tsx';
import type { Submission } from '../../src/term/similarity/submission.ts';
import { tokensOf } from '../../src/term/similarity/tokens.ts';
import { launch } from '../feedback/viewer/chromium.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { Corpus } from './corpus.ts';

/** The width of an A4 page without margins, in CSS pixels. */
const A4_WIDTH = Math.floor(((210 - 24) * 96) / 25.4);
const HOSTILE = '<script>alert(1)</script><img src=x onerror=alert(2)>';
const THRESHOLD = 0.05;

const corpus = new Corpus();
const work = (name: string, files: Submission['files']): Submission => ({
  id: name,
  name,
  people: [name],
  earlier: false,
  files,
});
/** Submission i has i functions by author 0. */
const mixed = Array.from({ length: 14 }, (_, i) => {
  const files = corpus.compose(corpus.functions.map((_name, f) => (f < i ? 0 : 1 + (i % 4))));
  const longLine = { path: 'long.ts', text: `// ${'x'.repeat(400)}\n` };
  return work(i === 3 ? HOSTILE : `submission ${i}`, [...files, longLine]);
});
const comparison = compare(
  [
    ...mixed,
    work('copy', mixed[13]?.files ?? []),
    work('nested', [
      { path: 'nested.ts', text: `export const a = ${'('.repeat(60_000)}1${')'.repeat(60_000)};` },
    ]),
  ],
  corpus.starterCode,
  tokensOf,
  THRESHOLD,
);
const pages = new Map(similarityPages('lab4', 'Paxos', comparison, ['south: missing'], () => []));

let browser: Browser;
const folder = scratchFolder();
const errors: string[] = [];

beforeAll(async () => {
  for (const [name, html] of pages) writeFileSync(join(folder, name), html);
  browser = await launch();
});
afterAll(() => browser?.close());

async function withPage(path: string, use: (page: Page) => Promise<void>): Promise<void> {
  const page = await browser.newPage({ offline: true, viewport: { width: A4_WIDTH, height: 1000 } });
  page.on('console', (message) => errors.push(`${path}: ${message.text()}`));
  page.on('pageerror', (error) => errors.push(`${path}: ${error.message}`));
  page.on('dialog', (dialog) => errors.push(`${path}: ${dialog.message()}`));
  page.on('requestfailed', (request) => errors.push(`${path}: requests ${request.url()}`));
  await page.goto(pathToFileURL(join(folder, path)).href);
  await use(page);
  await page.close();
}

describe('the similarity report', () => {
  it('has a page for each pair above the threshold', () => {
    const similar = comparison.pairs.filter(({ similarity }) => similarity >= THRESHOLD);
    expect(similar.length).toBeGreaterThan(60);
    expect([...pages.keys()].filter((name) => name.startsWith('pair-'))).toHaveLength(similar.length);
  });

  it('has no errors in a browser, and escapes names', async () => {
    for (const path of ['index.html', ...[...pages.keys()].slice(0, 4)]) {
      await withPage(path, async (page) => expect(await page.locator('img').count()).toBe(0));
    }
    expect(errors).toEqual([]);
  });

  it('sorts pairs by a column when its header is clicked', async () => {
    await withPage('index.html', async (page) => {
      const textsIn = (column: number) => page.locator(`tbody td:nth-child(${column})`).allTextContents();
      const numbersIn = async (column: number) =>
        (await textsIn(column)).map((text) => Number.parseFloat(text));
      const sortBy = (column: number) => page.locator(`thead th:nth-child(${column}) button`).click();
      const [name, similarity, fragments] = [1, 2, 3];
      // The percentages have different numbers of digits, so sorting them as text would fail.
      expect(Math.min(...(await numbersIn(similarity)))).toBeLessThan(10);
      for (const column of [similarity, fragments]) {
        await sortBy(column);
        const ascending = await numbersIn(column);
        expect(new Set(ascending).size).toBeGreaterThan(4);
        expect(ascending).toEqual(ascending.toSorted((a, b) => a - b));
        await sortBy(column);
        expect(await numbersIn(column)).toEqual(ascending.toReversed());
      }
      await sortBy(name);
      const names = await textsIn(name);
      expect(names).toEqual(names.toSorted((a, b) => a.localeCompare(b, 'en')));
    });
  });

  it('lists submissions that were not compared', async () => {
    await withPage('index.html', async (page) => {
      expect(await page.locator('p.warn').allTextContents()).toEqual([
        'south: missing',
        expect.stringMatching(/^nested: nested\.ts/),
      ]);
    });
  });

  it.each(['index.html', 'pair-001.html', 'pair-020.html'])('fits on A4 when %s is printed', async (path) => {
    await withPage(path, async (page) => {
      await page.emulateMedia({ media: 'print' });
      const width = await page.evaluate(
        '[document.documentElement.scrollWidth, ...[...document.querySelectorAll("body *")].map((one) => Math.ceil(one.getBoundingClientRect().right))].reduce((a, b) => Math.max(a, b))',
      );
      expect(width).toBeLessThanOrEqual(A4_WIDTH);
    });
  });
});
