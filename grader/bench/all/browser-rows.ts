/** What users wait for in Chromium. The costs include the browser's. */
/// <reference lib="dom" />
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { readReference } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { jsonInPage } from '../../src/feedback/viewer/failure-page/in-page.ts';
import { writeFile } from '../../src/files/write.ts';
import { UsageError } from '../../src/usage-error.ts';
import { syntheticTrace } from '../gradebook/traces.ts';
import { type Cost, measure } from '../measure.ts';
import { serveSlowly } from '../page/slow-host.ts';
import { newWindow, Visit, withChromium } from '../page/visit.ts';
import { run, whileRunning } from '../program.ts';
import { ownFiles } from './code.ts';
import type { Row, Turn } from './row.ts';
import { LINKED_TRACE, type Term, WHOLE_TERM } from './terms.ts';

/** Gets an empty window and an address. */
type Use = (page: Page, url: string, turn: Turn) => Promise<Cost>;

export const BROWSER_ROWS: readonly Row[] = [
  {
    name: 'report --serve: start, open the overview',
    kind: 'command',
    grows: 'students',
    measure: async (turn) => {
      const folder = await WHOLE_TERM(turn);
      return inWindow((page) => measure(() => whileServed(turn, folder, page, async () => {})));
    },
  },
  servedRow("open a student's page", (page, url) =>
    measure(() => open(page, `${url}students/student0.html`)),
  ),
  servedRow('add points', async (page, url) => {
    await open(page, `${url}submissions/lab5-group0.html`);
    const form = page.locator('form:has([name=points])').last();
    await form.locator('[name=points]').fill('1');
    await form.locator('[name=comment]').fill('Measured edit');
    return measure(async () => {
      await form.locator('[name=comment]').press('Enter');
      await page.getByText('Measured edit').first().waitFor({ state: 'attached' });
    });
  }),
  {
    ...servedRow(
      "open a submission's page",
      (page, url) => measure(() => open(page, `${url}submissions/lab5-student0.html`)),
      LINKED_TRACE,
    ),
    grows: 'steps',
  },
  viewerRow('open', true, (page, url) => measure(() => open(page, url))),
  viewerRow('open, without links', false, (page, url) => measure(() => open(page, url))),
  viewerRow('one step', true, async (page, url) => {
    await open(page, `${url}#100`);
    return measure(async () => {
      await page.keyboard.press('ArrowRight');
      await page.waitForURL(/#101$/);
      await painted(page);
    });
  }),
  solvingRow('open Lab 4, check stage 1', undefined, (page, url) =>
    measure(async () => (await Visit.begin(page, url)).check('selection')),
  ),
  solvingRow('check stage 1 after an edit', 'code', async (page, url, { size }) => {
    const visit = await Visit.begin(page, url);
    await visit.openFiles(ownFiles(readLab(4), readReference, size));
    await visit.check('selection');
    await visit.read();
    await visit.edit();
    return measure(() => visit.check('selection'));
  }),
];

function inWindow<T>(use: (page: Page) => Promise<T>): Promise<T> {
  return withChromium(async (browser) => use(await newWindow(browser)));
}

function painted(page: Page): Promise<unknown> {
  return page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
}

async function open(page: Page, url: string): Promise<void> {
  const response = await page.goto(url);
  if (response?.ok() !== true) throw new UsageError(`Can't open ${url}: ${await page.innerText('body')}`);
  await page.waitForSelector('h1');
  await painted(page);
}

/** Opens the overview. `use` gets the address of its folder. */
function whileServed<T>(
  turn: Turn,
  folder: string,
  page: Page,
  use: (url: string) => Promise<T>,
): Promise<T> {
  return whileRunning(
    turn.checkout,
    ['report', '--serve', '--by', 'TA', '--private', folder],
    async (until) => {
      await open(page, await until(/http:\S+/));
      return use(new URL('.', page.url()).href);
    },
  );
}

function servedRow(name: string, use: Use, term: Term = WHOLE_TERM): Row {
  return {
    name: `report --serve: ${name}`,
    kind: 'click',
    grows: 'students',
    measure: async (turn) => {
      const folder = await term(turn);
      return inWindow((page) => whileServed(turn, folder, page, (url) => use(page, url, turn)));
    },
  };
}

function viewerRow(name: string, hasLinks: boolean, use: Use): Row {
  return {
    name: `viewer: ${name}`,
    kind: 'click',
    grows: 'steps',
    measure: (turn) => {
      const trace = syntheticTrace(1, turn.size, hasLinks);
      const data = jsonInPage({ lab: 'Lab 5', check: 'long', title: 'A long run', message: '', trace });
      const template = readFileSync(join(turn.checkout, 'dist', 'picture.html'), 'utf8');
      const path = join(turn.scratch, 'run.html');
      writeFile(path, template.replace('{{data}}', data));
      return inWindow((page) => use(page, pathToFileURL(path).href, turn));
    },
  };
}

function solvingRow(name: string, grows: Row['grows'], use: Use): Row {
  return {
    name: `solving page: ${name}`,
    kind: 'command',
    grows,
    measure: async (turn) => {
      const site = await turn.shared('site', (to) =>
        run(turn.checkout, ['handout', '--site', to, '--lab', '4']),
      );
      if (!existsSync(join(site, 'solve'))) return undefined;
      const host = await serveSlowly(site);
      const url = `${host.address}solve/lab4.html?only=stage1`;
      return inWindow((page) => use(page, url, turn)).finally(host.close);
    },
  };
}
