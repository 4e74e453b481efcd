import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { formatMessage } from 'harness/trace';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import type { Explanation } from '../../../../src/feedback/explanation/explanation.ts';
import { questionPicture } from '../../../../src/feedback/picture/picture.ts';
import type { PageData } from '../../../../src/feedback/viewer/failure-page/page-data.ts';
import { writePicturePage } from '../../../../src/feedback/viewer/failure-page/write.ts';
import { scratchFolder } from '../../../scratch-folder.ts';
import { launch, type Opened, open } from '../chromium.ts';
import { PINGED } from '../runs.ts';

export const home = scratchFolder();
const opened: Opened[] = [];
let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterEach(async () => {
  for (const { page, complaints } of opened.splice(0)) {
    await page.close();
    expect(complaints).toEqual([]);
  }
});
afterAll(() => browser.close());

/** Opens a page that must have no errors until the end of the test. */
export async function openPage(url: string, size?: Parameters<typeof open>[2]): Promise<Page> {
  const one = await open(browser, url, size);
  opened.push(one);
  return one.page;
}

const data: PageData = { lab: 'Lab 9: Test', check: 'pings', title: 'A ping is answered', message: '' };
export const explanation: Explanation = {
  sentence: 'Two values.',
  calls: [],
  chain: [],
  marks: [],
};

export const pictureOf = (steps: number[], trace = PINGED, note = '') =>
  questionPicture({ trace, format: formatMessage, keys: steps.map((step) => ({ step, note })) });

export function written(name: string, more: Partial<PageData>): string {
  const path = join(home, `${name}.html`);
  writePicturePage(path, { ...data, ...more });
  return pathToFileURL(path).href;
}

/** Which of the chosen step's row, state and line of code the reader would have to scroll to. */
export function partsOutOfView(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    ['.event.selected', '.states thead th:last-child', '.listed[aria-current]'].filter((selector) => {
      const part = document.querySelector(selector);
      const { x, y, width, height } = part.getBoundingClientRect();
      return !part.contains(document.elementFromPoint(x + width / 2, y + height / 2));
    }),
  );
}
