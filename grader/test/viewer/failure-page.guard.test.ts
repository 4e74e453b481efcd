import { readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { formatMessage } from 'harness/trace';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { applyMutant, readMutants } from '../../src/authoring/lab/mutants.ts';
import { readLab } from '../../src/course/catalogue.ts';
import type { Explanation } from '../../src/feedback/explanation/explanation.ts';
import { questionPicture } from '../../src/feedback/picture/picture.ts';
import type { PageData } from '../../src/feedback/viewer/failure-page/page-data.ts';
import { writePicturePage } from '../../src/feedback/viewer/failure-page/write.ts';
import { serveLocally } from '../../src/feedback/viewer/page/local-server.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { launch, type Opened, open, poll, violationsOf } from './chromium.ts';
import { CHAIN, FILES, RECORDING } from './recording.ts';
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

const data: PageData = { lab: 'Lab 9: Test', check: 'pings', title: 'A ping is answered', message: '' };
const explanation: Explanation = {
  sentence: 'Two values.',
  calls: [],
  chain: [],
  marks: [],
};

const pictureOf = (steps: number[], trace = PINGED, note = '') =>
  questionPicture({ trace, format: formatMessage, keys: steps.map((step) => ({ step, note })) });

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

  const spaced = (text: string | null) => (text ?? '').replace(/\s+/g, ' ').trim();

  it('opens at the explanation of the terminal, which fits on a small screen', async () => {
    expect(sheet).toContain('--open');
    const trace = JSON.stringify(JSON.parse(readFileSync(file.replace('.html', '.json'), 'utf8')).failure);
    const page = await openPage(pathToFileURL(file).href, { width: 1366, height: 768 });
    const { recording } = JSON.parse((await page.locator('#data').textContent()) ?? '');
    expect(statSync(file).size).toBeLessThan(180_000 + trace.length + JSON.stringify(recording).length);
    expect(spaced(sheet)).toContain(await page.getByRole('heading', { level: 1 }).textContent());
    const rows = await page.locator('.event .what').allTextContents();
    expect(rows.length).toBeGreaterThan(1);
    for (const row of rows) expect(spaced(sheet)).toContain(spaced(row));
    expect(await page.locator('.event.selected').textContent()).toContain('wrong step');
    expect(await page.locator('.what', { hasText: /^promise\(round \d+, "/ }).count()).toBeGreaterThan(0);
    expect(await page.locator('.scroller').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    const bottom = await page.locator('.explained').evaluate((one) => one.getBoundingClientRect().bottom);
    expect(bottom).toBeLessThan(768);
    expect(await violationsOf(page)).toEqual([]);
  });

  it('shows the code, the effects and the changes of a step that is clicked', async () => {
    const page = await openPage(pathToFileURL(file).href);
    await page.keyboard.press('Home');
    await page.getByRole('button', { name: /wrong step/ }).click();
    const side = page.getByRole('complementary', { name: 'Selected step' });
    expect(await side.locator('.listed.ran').count()).toBeGreaterThan(1);
    expect(await side.locator('.effects li').allTextContents()).toContainEqual(
      expect.stringMatching(/^sends accept\(round \d+, "[a-z]+[\d.]*"\) to 0\b.*, 1\b.*, 2\b/),
    );
    expect(await side.locator('tr.changed th').allTextContents()).toContainEqual(
      expect.stringMatching(/^proposer\.promises\(\d\)$/),
    );
  });

  it('follows a field of a message to the line of its sender, and returns', async () => {
    const page = await openPage(pathToFileURL(file).href);
    const title = () => page.locator('.step-title').textContent();
    const line = page.locator('.listed[aria-current]');
    await page.locator('.chain li', { hasText: 'proposer.ts' }).getByRole('button').first().click();
    await page
      .getByRole('navigation')
      .getByRole('button', { name: /handlePromise/ })
      .click();
    const first = await title();
    expect(await page.getByRole('navigation').textContent()).toMatch(/› Proposer\.handlePromise$/);
    await page
      .getByRole('button', { name: /^promise\.rnd \d/ })
      .first()
      .press('Enter');
    expect(await title()).toMatch(/gets prepare/);
    expect(await line.getAttribute('data-at')).toMatch(/ acceptor\.ts$/);
    await page.getByRole('button', { name: '← back' }).click();
    await poll(title).toBe(first);
  });

  it('has the whole run at the same step, also after a replay', async () => {
    rmSync(file);
    await runCommand(home, 'lab4', '--replay', 'pn-agreement', '--impl', 'impl');
    const page = await openPage(pathToFileURL(file).href);
    const selected = () => page.locator('.event.selected.wrong').getAttribute('data-step');
    const step = await selected();
    const button = page.getByRole('button', { name: /^Whole run/ });
    await button.click();
    expect(await selected()).toBe(step);
    const count = /\d+/.exec((await button.textContent()) ?? '')?.[0];
    expect(await page.locator('.timeline strong').textContent()).toBe(`${step} of ${count}`);
  });
});

describe('an explanation', () => {
  const stall: Partial<PageData> = {
    trace: PINGED,
    prints: ['<b>here'],
    explanation: { ...explanation, picture: pictureOf([3, 4, 10]), ending: 'At the end, node 0: leader.' },
  };

  it('selects the step of a row, and opens the whole run for a step that it leaves out', async () => {
    const url = written('rows', stall);
    const page = await openPage(url);
    const selected = () => page.locator('.event.selected').getAttribute('data-step');
    expect([await page.locator('.event').count(), await selected()]).toEqual([3, '3']);
    expect(await page.textContent('.below')).toMatch(/node 0: leader.*<b>here/);
    await page
      .getByRole('button', { name: /heartbeat/ })
      .last()
      .press('Enter');
    expect(await selected()).toBe('10');
    await page.keyboard.press('c');
    expect([await page.locator('.event').count(), await selected()]).toEqual([12, '1']);
    await poll(() => page.url()).toBe(`${url}#whole-1`);
    await page.getByRole('button', { name: 'Key steps' }).click();
    expect([await page.locator('.event').count(), await selected()]).toEqual([3, '3']);
  });

  it('fits the screen of a phone', async () => {
    const page = await openPage(written('narrow', stall), { width: 390, height: 700 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOf(page)).toEqual([]);
  });

  it.each([PINGED, undefined])('has its marks, even without their files (%#)', async (trace) => {
    const mark = { path: 'a.ts', line: 2, fn: 'f', note: 'sets <b> to 1.5' };
    const marks = [mark, { ...mark, path: 'gone.ts' }];
    const files = { 'a.ts': 'one();\ntwo();\nthree();' };
    const page = await openPage(written('marks', { trace, files, explanation: { ...explanation, marks } }));
    expect(await page.locator('.explained .note').innerText()).toBe('sets <b> to 1.5');
    expect(await page.locator('.explained .line.wrong code').allInnerTexts()).toEqual(['two();']);
    expect(await page.locator('.explained').innerText()).toContain('gone.ts:2');
  });
});

describe('the debugger', () => {
  const recorded: Partial<PageData> = {
    trace: PINGED,
    explanation: { ...explanation, chain: CHAIN, picture: pictureOf([11]) },
    recording: RECORDING,
    files: FILES,
  };
  const focused = (page: Page) => page.evaluate(() => document.activeElement?.getAttribute('data-at'));
  const place = async (page: Page) => [
    await page.locator('.event.selected').getAttribute('data-step'),
    await page.locator('.listed[aria-current]').getAttribute('data-at'),
  ];

  it('opens on the first line of the chain, and folds what did not run', async () => {
    const page = await openPage(written('opens', recorded));
    expect(await place(page)).toEqual(['11', '68 node.ts']);
    expect(await page.getByRole('navigation').textContent()).toBe('Node.onMessage › onPong');
    expect(await page.locator('.listed:not(.ran) i').allTextContents()).toEqual(['69', '70']);
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole('button', { name: 'Node.onMessage' }).click();
    expect(await page.locator('.listed i').allTextContents()).toEqual([
      '2',
      '3',
      '4',
      '63',
      '64',
      '65',
      '66',
    ]);
    await page.getByRole('button', { name: '58 lines did not run' }).click();
    expect(await page.locator('.listed').count()).toBe(65);
    await page.getByRole('button', { name: '› onPong' }).click();
    expect(await focused(page)).toBe('68 node.ts');
  });

  it('follows a value to another node with the keyboard, and returns with either Back', async () => {
    const page = await openPage(written('follows', recorded));
    const back = page.getByRole('button', { name: '← back' });
    expect(await back.isDisabled()).toBe(true);
    await page.getByRole('button', { name: 'pong.sum 3' }).press('Enter');
    expect([await place(page), await focused(page)]).toEqual([['3', '76 node.ts'], '76 node.ts']);
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await focused(page)).toBe('74 node.ts');
    await page.reload();
    expect(await place(page)).toEqual(['3', '74 node.ts']);
    await back.click();
    await poll(() => focused(page)).toBe('76 node.ts');
    await page.goBack();
    await poll(() => focused(page)).toBe('68 node.ts');
    expect([await place(page), await back.isDisabled()]).toEqual([['11', '68 node.ts'], true]);
    expect(await page.getByRole('button', { name: 'Key steps' }).getAttribute('aria-pressed')).toBe('true');
  });

  it('opens a line of the chain, and shows one pass of a loop at a time', async () => {
    const page = await openPage(written('passes', recorded), { width: 390, height: 700 });
    await page.getByRole('button', { name: /^(node.ts:)?74/ }).click();
    const values = () => page.locator('.listed .value').allTextContents();
    expect(await values()).toEqual(['n 2', 'sum 1', 'sum 3']);
    await page.locator('.listed[aria-current]').getByRole('button', { name: 'Next pass' }).click();
    expect(await values()).toEqual(['n 1', 'sum 0', 'sum 3']);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await violationsOf(page)).toEqual([]);
  });

  it('says that a step is not recorded', async () => {
    const page = await openPage(`${written('unrecorded', recorded)}#whole-4`);
    expect(await page.getByRole('complementary').textContent()).toContain('were not recorded');
    expect(await page.locator('.debugger').count()).toBe(0);
  });

  it('works for the calls of a check without a run', async () => {
    const page = await openPage(
      written('direct', { ...recorded, trace: undefined, explanation: { ...explanation, chain: CHAIN } }),
    );
    const title = () => page.getByRole('heading', { level: 2 }).textContent();
    await page.getByRole('button', { name: 'pong.sum 3' }).click();
    expect([await title(), await focused(page)]).toEqual([
      expect.stringMatching(/^An earlier call .*1 of 2/),
      '76 node.ts',
    ]);
    await page.keyboard.press('ArrowRight');
    expect(await title()).toMatch(/^The last call /);
    expect(await violationsOf(page)).toEqual([]);
  });

  it('escapes names, values and code', async () => {
    const text = '</script><img src=x onerror=alert(1)>\u202e';
    const json = JSON.stringify(recorded).replace(/onPong|sum|node\.ts/g, text);
    const page = await openPage(written('hostile-values', JSON.parse(json)));
    expect(await page.locator('button.value').first().textContent()).toContain('alert(1)>\\u{202e}');
    expect(await page.locator('#root').innerHTML()).not.toContain('\u202e');
    expect(await page.locator('img').count()).toBe(0);
  });

  it('fits in 3 MB with a long run', async () => {
    const event = { type: 'timer', name: '<é'.repeat(2000) } as const;
    const trace = run(Array.from({ length: 300 }, (): Draft => ({ node: 0, event })));
    const page = await openPage(written('large', { ...recorded, trace }));
    expect(statSync(join(home, 'large.html')).size).toBeLessThanOrEqual(3_000_000);
    await page.getByRole('button', { name: 'pong.sum 3' }).click();
    expect(await focused(page)).toBe('76 node.ts');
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
    const page = await openPage(written('filters', { trace: PINGED, explanation }));
    expect(await page.locator('.event').count()).toBe(12);
    await page.getByLabel('heartbeat').uncheck();
    expect(await page.locator('.event').count()).toBe(9);
    await page.getByLabel('heartbeat').check();
    await page.getByLabel('only causes').check();
    // The step and its causes, with all faults and a row for the lost heartbeat.
    expect(await page.locator('.event').count()).toBe(9);
  });

  it('reads its rows to a screen reader', async () => {
    const page = await openPage(written('list', { trace: PINGED }));
    expect(await page.textContent('[data-step="3"] desc')).toBe('from 0 to 1');
    await page.getByRole('button', { name: /crash/ }).click();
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
        explanation: {
          ...explanation,
          sentence: text,
          picture: pictureOf([2], trace, text),
        },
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
    expect(await page.getByRole('complementary').textContent()).toContain('Node 1 gets ping');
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
    const page = await openPage(
      written('counterexample', { explanation: { ...explanation, calls: ['acceptor.handle(<1>)'] } }),
    );
    expect(await page.locator('.calls span').allTextContents()).toEqual(['acceptor.handle(<1>)']);
  });
});

it('has all examples of a lab in the page of one', async () => {
  const { stdout } = await runCommand(home, 'lab4', '--example', '4.20');
  expect(stdout).toContain('decides after one vote');
  const page = await openPage(pathToFileURL(join(home, '.lab/lab4-example-4.20.html')).href);
  expect(await page.textContent('h1')).toMatch(/^Without 4.8, 4.20/);
  await page.keyboard.press('Home');
  expect(await page.textContent('.effects')).toMatch(/^put .*sync.*sends prepare/);
  await page.click('.examples summary');
  expect(await violationsOf(page)).toEqual([]);
  await page.getByRole('link', { name: '4.14' }).click();
  await page.waitForURL(/example=4.14/);
  expect(await page.textContent('.lesson')).toContain('which no client proposed');

  const body = readFileSync(join(home, '.lab/lab4-example-4.20.html'));
  const server = await serveLocally({ answer: async () => ({ type: 'text/html', body }) });
  const served = await openPage(server.address).finally(server.close);
  await served.click('.examples summary');
  await served.getByRole('link', { name: '4.14' }).click();
  expect(await served.textContent('.lesson')).toContain('which no client proposed');
  await served.goBack();
  await poll(() => served.textContent('h1')).toMatch(/^Without 4.8, 4.20/);
});
