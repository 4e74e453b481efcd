import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import type { PageData } from '../../src/feedback/viewer/failure-page/page-data.ts';
import { writePicturePage } from '../../src/feedback/viewer/failure-page/write.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { launch, type Opened, open, poll, violationsOf } from './chromium.ts';
import { type Draft, PINGED, run, send } from './runs.ts';

const home = scratchFolder();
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
async function openPage(url: string, size?: Parameters<typeof open>[2]): Promise<Page> {
  const one = await open(browser, url, size);
  opened.push(one);
  return one.page;
}

const data: PageData = {
  lab: 'Lab 9: Test',
  check: 'pings',
  title: 'A ping is answered',
  hint: 'Answer it.',
  message: 'Agreement: two values',
  places: [],
  replay: 'npm run lab9 -- --replay x.json',
  counterexample: [],
};

function written(name: string, more: Partial<PageData>): string {
  const path = join(home, `${name}.html`);
  writePicturePage(path, { ...data, ...more });
  return pathToFileURL(path).href;
}

describe('the picture of a failed check', () => {
  const lab = readLab(4);
  let sheet = '';
  let file = '';
  beforeAll(async () => {
    const mutant = readMutants(lab).find(({ name }) => name === 'ignores-reported-values');
    applyMutant(lab, mutant!, join(home, 'impl'));
    const args = ['lab4', '--check', '--impl', 'impl', '--only', 'pn-agreement'];
    sheet = (await runCommand(home, ...args)).stdout;
    file = join(home, '.lab', 'lab4-pn-agreement.html');
  });

  it('is a small file next to the saved failure', () => {
    expect(sheet).toContain('lab4-pn-agreement.html');
    const trace = JSON.stringify(JSON.parse(readFileSync(file.replace('.html', '.json'), 'utf8')).failure);
    expect(readFileSync(file, 'utf8')).toContain('"original":');
    expect(statSync(file).size).toBeLessThan(180_000 + trace.length);
  });

  it('opens at the first wrong step, with the code, its effects and the changes', async () => {
    const page = await openPage(pathToFileURL(file).href);
    expect(await page.getByRole('heading', { level: 1 }).textContent()).toMatch(/^Agreement: /);
    expect(await page.locator('.why').first().textContent()).toMatch(
      /^First wrong step: node \d proposed "v\d-\d+" in round \d+/,
    );
    const side = page.getByRole('complementary', { name: 'Selected step' });
    expect(await side.locator('.suspects .code').first().textContent()).toContain('vrnd');
    expect(await side.locator('.note').allTextContents()).toContainEqual(
      expect.stringMatching(/^sends accept \d+ "v\d-[\d.]+" to 0\b.*, 1\b.*, 2\b/),
    );
    expect(await side.locator('tr.changed th').allTextContents()).toContainEqual(
      expect.stringMatching(/^proposer\.promises\(\d\)$/),
    );
    expect(await page.locator('.event.wrong').allTextContents()).toEqual([
      '✗ first wrong step',
      expect.stringMatching(/^✗ /),
    ]);
    expect(await page.locator('.arrow', { hasText: /^promise \d+ · accepted/ }).count()).toBeGreaterThan(0);
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole('button', { name: /Original run/ }).click();
    expect(await page.locator('.event.wrong').count()).toBe(1);
  });
});

describe('a page', () => {
  it('steps through a run with keys and buttons, and keeps the step in its address', async () => {
    const url = written('keys', { trace: PINGED, wrong: { step: 11, node: 0, text: 'trusts node 1' } });
    const page = await openPage(url);
    const selected = () => page.locator('.event.selected').getAttribute('data-step');
    expect(await selected()).toBe('11');
    for (const [key, step] of [
      ['c', '3'],
      ['ArrowRight', '4'],
      ['ArrowLeft', '3'],
      ['Home', '1'],
      ['w', '11'],
    ] as const) {
      await page.keyboard.press(key);
      expect(await selected()).toBe(step);
    }
    expect(await page.getByRole('status').textContent()).toBe('Step 11: node 0 gets pong from 1');
    await page.getByRole('button', { name: 'Previous step' }).click();
    await poll(() => page.url()).toBe(`${url}#10`);
    await page.reload();
    expect(await selected()).toBe('10');
    await page.keyboard.press('/');
    await page.keyboard.type('crashes');
    await page.keyboard.press('Enter');
    expect(await selected()).toBe('6');
  });

  it('hides message types and steps that are no causes', async () => {
    const page = await openPage(written('filters', { trace: PINGED }));
    expect(await page.locator('.event').count()).toBe(11);
    await page.getByLabel('heartbeat').uncheck();
    expect(await page.locator('.event').count()).toBe(9);
    await page.getByLabel('heartbeat').check();
    await page.getByLabel('only causes').check();
    // The step and its causes, with all faults.
    expect(await page.locator('.event').count()).toBe(8);
    await page.getByRole('button', { name: 'Time' }).click();
    expect(await page.locator('.tick').first().textContent()).toBe('0 ms');
  });

  it('lists the same steps as the diagram', async () => {
    const page = await openPage(written('list', { trace: PINGED }));
    await page.getByRole('button', { name: 'List' }).click();
    const lines = await page.getByRole('list', { name: 'All steps' }).getByRole('button').allTextContents();
    expect(lines).toHaveLength(11);
    expect(lines[2]).toMatch(
      /^ *3\. 20 ms node 1 gets ping\(round: 1\) from 0 → pong to 0; trust\(leader: 1\)$/,
    );
    await page.getByRole('button', { name: /node 1 crashes/ }).click();
    expect(await page.getByRole('complementary').textContent()).toContain(
      'Node 1 crashes and loses unsynced round',
    );
    expect(await violationsOf(page)).toEqual([]);
  });

  it('escapes text of a submission', async () => {
    const text = `</script><script>alert(1)</script><img src=x onerror=alert(2)>\u202e\u2028${'x'.repeat(100_000)}`;
    const hostile = { type: '<b>{{title}}$&</b>', text };
    const trace = run([
      { node: 0, event: { type: 'start', again: false }, effects: [send(1, hostile)] },
      { node: 1, event: { type: 'deliver', from: 0, message: hostile, send: 1 } },
    ]);
    const page = await openPage(
      written('hostile', {
        trace,
        title: text,
        message: text,
        hint: text,
        wrong: { step: 2, node: 1, text },
      }),
    );
    expect(await page.getByRole('heading', { level: 1 }).textContent()).toContain(
      '</script><script>alert(1)</script><img src=x onerror=alert(2)>\\u{202e}',
    );
    expect(await page.evaluate(() => document.body.innerText)).not.toMatch(/[\u202e\u2028]/);
    expect(await page.locator('img, #root script, b b').count()).toBe(0);
  });

  it('fits the screen of a phone', async () => {
    const page = await openPage(written('phone', { trace: PINGED }), {
      width: 375,
      height: 700,
    });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
    await page.locator('.event[data-step="3"]').click();
    expect(await page.getByRole('complementary').textContent()).toContain('Node 1 receives ping');
  });

  it('draws only the visible part of a run with 10,000 steps', async () => {
    const drafts = Array.from({ length: 10_500 }, (_, i): Draft => {
      const node = i % 2;
      if (i < 2)
        return { node, event: { type: 'start', again: false }, effects: [send(1 - node, { type: 'n', i })] };
      return {
        node,
        event: { type: 'deliver', from: 1 - node, message: { type: 'n', i: i - 1 }, send: i },
        effects: [send(1 - node, { type: 'n', i })],
      };
    });
    drafts[1] = { node: 1, event: { type: 'start', again: false }, effects: [send(0, { type: 'n', i: 1 })] };
    const page = await openPage(written('long', { trace: run(drafts) }));
    expect(await page.locator('.event').count()).toBeLessThan(120);
    await page.keyboard.press('End');
    expect(await page.locator('.event.selected').getAttribute('data-step')).toBe('10500');
    expect(await page.locator('.event').count()).toBeLessThan(120);
  });

  it('shows why a history is not linearizable', async () => {
    const operations = [
      { id: '1', client: 'a', text: 'put(x, 1) → ok', call: 0, return: 10, object: 'x' },
      { id: '2', client: 'b', text: 'put(y, 9) → ok', call: 1, return: 4, object: 'y' },
      { id: '3', client: 'b', text: 'get(x) → 1', call: 5, return: 20, object: 'x' },
      { id: '4', client: 'a', text: 'get(x) → <b>""', call: 21, return: 30, object: 'x' },
      { id: '5', client: 'c', text: 'put(x, 2) → no reply', call: 22, object: 'x' },
    ];
    const order = [
      { id: '1', state: '"1"' },
      { id: '3', state: '"1"' },
    ];
    const history = { operations, omittedCount: 0, order, blocked: '4', state: '"1"', object: 'x' };
    const page = await openPage(written('history', { history }));
    const box = (id: string) => page.locator(`[data-id="${id}"]`);
    expect(await page.locator('.operation').count()).toBe(4);
    expect(await box('4').getAttribute('class')).toContain('blocked');
    expect(await box('5').getAttribute('class')).toContain('unanswered');
    expect(await page.locator('.point').count()).toBe(2);
    expect(await page.locator('.order-list li').allTextContents()).toEqual([
      'put(x, 1) → ok client a "1"',
      'get(x) → 1 client b "1"',
    ]);
    expect(await page.locator('.history .bad').textContent()).toContain('get(x) → <b>""');
    await page.getByLabel('Object').selectOption('y');
    expect(await page.locator('.operation').count()).toBe(1);
    await page.getByLabel('Object').selectOption('');
    expect(await page.locator('.operation').count()).toBe(5);
    expect(await page.locator('.history-diagram text', { hasText: /^client / }).allTextContents()).toEqual([
      'client a',
      'client b',
      'client c',
    ]);
  });

  it('lists the calls of a check without a run', async () => {
    const page = await openPage(written('counterexample', { counterexample: ['acceptor.handle(<1>)'] }));
    expect(await page.locator('.counterexample li').allTextContents()).toEqual(['acceptor.handle(<1>)']);
  });
});

describe('suspects', () => {
  const files = { 'a.ts': 'one();\ntwo();\nthree();' };

  it.each([PINGED, undefined])('come first, with their lines and their reason (%#)', async (trace) => {
    const suspects = [{ path: 'a.ts', line: 2, endLine: 3, fn: 'f', reason: 'sets <b> to 1.5' }];
    const page = await openPage(written('suspects', { trace, files, suspects }));
    const first = page.locator('.side > :first-child');
    expect(await first.locator('.note').innerText()).toBe('sets <b> to 1.5');
    expect(await first.locator('.line.wrong code').allInnerTexts()).toEqual(['two();', 'three();']);
  });
});
