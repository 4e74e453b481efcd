/** Uses the page of a lab as a visitor does, and times its checks. */
/// <reference lib="dom" />
import { setTimeout as sleep } from 'node:timers/promises';
import type { SourceFile } from 'harness/core';
import { type Browser, chromium, type Page } from 'playwright-core';
import { ONLY_LOOPBACK, requireChromium } from '../../src/term/exam/pdf.ts';
import { UsageError } from '../../src/usage-error.ts';

/** A visitor reads a result before the next edit. Meanwhile, the page looks for hints, and loads the next judge. */
const READING_MS = 4000;
/** A new window of Chromium is busy with its own controls for over a second. A visitor's window is open already. */
const NEW_WINDOW_MS = 3000;

export async function withChromium<T>(use: (browser: Browser) => Promise<T>): Promise<T> {
  // The browser gets only our own code.
  const browser = await chromium.launch({ executablePath: await requireChromium(), args: [ONLY_LOOPBACK] });
  return use(browser).finally(() => browser.close());
}

/** With an empty cache and storage. */
export async function newWindow(browser: Browser): Promise<Page> {
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  await sleep(NEW_WINDOW_MS);
  return page;
}

export class Visit {
  readonly #page: Page;

  private constructor(page: Page) {
    this.#page = page;
  }

  static async begin(page: Page, url: string): Promise<Visit> {
    await page.goto(url, { waitUntil: 'commit' });
    return new Visit(page);
  }

  async openFiles(files: readonly SourceFile[]): Promise<void> {
    const picked = files.map(({ path, text }) => ({
      name: path,
      mimeType: 'text/plain',
      buffer: Buffer.from(text),
    }));
    await this.#page.setInputFiles('#workbench input[type=file]', picked);
    await this.read();
  }

  /** Adds a comment to the open file. */
  async edit(): Promise<void> {
    await this.#page.locator('.cm-content').press('Control+End');
    await this.#page.keyboard.insertText('\n// edited');
  }

  /** Presses the button as soon as it works. Returns when it did so, and when the result came, in ms since the page was opened. */
  async check(what: 'selection' | 'all'): Promise<{ readonly startMs: number; readonly endMs: number }> {
    await this.#page.waitForSelector('#handout', { state: 'attached' });
    const times = await this.#page.evaluate(async (isAll) => {
      const ready = (): Promise<void> =>
        new Promise((resolve) => {
          const look = (): void => {
            if (document.querySelector('#bar .check.primary:enabled') === null) return;
            observer.disconnect();
            resolve();
          };
          const observer = new MutationObserver(look);
          observer.observe(document, { subtree: true, childList: true, attributes: true });
          look();
        });
      await ready();
      const startMs = performance.now();
      // Without a selection, the only button checks all.
      document.querySelector<HTMLElement>(isAll ? '#bar .buttons button' : '#bar .check')?.click();
      await ready();
      return { startMs, endMs: performance.now() };
    }, what === 'all');
    const problem = this.#page.locator('#result .welcome');
    if ((await problem.count()) > 0)
      throw new UsageError(`Can't measure the page: ${await problem.innerText()}`);
    return times;
  }

  /** When the browser first showed text, in ms since the page was opened. */
  firstPaintMs(): Promise<number> {
    return this.#page.evaluate(
      () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Number.NaN,
    );
  }

  read(): Promise<void> {
    return sleep(READING_MS);
  }

  end(): Promise<void> {
    return this.#page.close();
  }
}
