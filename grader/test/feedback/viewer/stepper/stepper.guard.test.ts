import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { execa } from 'execa';
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { applyMutant, readMutants, readReference } from '../../../../src/authoring/lab/mutants.ts';
import { readLab } from '../../../../src/course/catalogue.ts';
import { runCommand } from '../../../run-command.ts';
import { scratchFolder } from '../../../scratch-folder.ts';
import { launch, open, poll, violationsOf } from '../chromium.ts';
import { textsOutOfView } from '../in-view.ts';
import { SCREENS, unreachableControls } from '../step-controls.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..', '..');
const program = join(root, 'grader', 'bin', 'run.mjs');
let home = '';
let impl = '';
const running: { readonly kill: (signal: 'SIGINT') => unknown; readonly ended: Promise<unknown> }[] = [];
let browser: Browser;

/** Starts `--explore` and returns the address that it prints. */
async function explore(lab: string, ...args: string[]): Promise<string> {
  const command = execa(process.execPath, [program, lab, '--explore', ...args], {
    cwd: home,
    reject: false,
  });
  running.push({ kill: (signal) => command.kill(signal), ended: command.then(() => {}) });
  let printed = '';
  return new Promise((resolve, reject) => {
    command.stdout?.on('data', (text) => {
      printed += String(text);
      const address = /http:\S+/.exec(printed)?.[0];
      if (address !== undefined) resolve(address);
    });
    command.then(({ stderr }) => reject(new Error(`--explore ended: ${stderr}`)));
  });
}

const lab4 = (...args: string[]) => runCommand(home, 'lab4', ...args);

beforeAll(async () => {
  browser = await launch();
});
beforeEach(() => {
  home = scratchFolder();
  impl = join(home, 'impl');
  const lab = readLab(4);
  const mutant = readMutants(lab).find(({ name }) => name === 'promise-sent-before-sync');
  applyMutant(lab, mutant!, impl);
});
afterAll(() => browser.close());
afterEach(async () => {
  for (const command of running) command.kill('SIGINT');
  await Promise.all(running.splice(0).map(({ ended }) => ended));
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first();
const steps = (page: Page) => page.locator('.event[data-step]').last().getAttribute('data-step').then(Number);
const title = (page: Page) => page.getByRole('heading', { level: 1 }).textContent();
const status = (page: Page) => page.locator('.status').textContent();

async function sendPrepares(page: Page) {
  await poll(() => steps(page)).toBe(3);
  await button(page, 'propose "v0"').click();
  await poll(() => steps(page)).toBe(4);
  await button(page, 'trust(0)').click();
  await poll(() => steps(page)).toBe(5);
}

describe('the stepper', () => {
  let address = '';
  beforeEach(async () => {
    address = await explore('lab4', '--impl', impl, '--only', 'ex-node-crash', '--watch');
  });

  it('shows the first wrong step, and saves the run for --replay and --from', async () => {
    const { page, complaints } = await open(browser, address);
    await sendPrepares(page);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').click();
    await poll(() => title(page)).toMatch(/^Node 1 sent a promise for round 3 before/);
    expect(await violationsOf(page)).toEqual([]);
    // The promise arrives although the node crashes before it is durable.
    await page.getByLabel('Crash node 1 during this step').selectOption({ index: 2 });
    await poll(() => page.locator('.event-crash').count()).toBe(1);
    expect(await page.textContent('.states thead')).toMatch(/node 0.*node 1.*node 2/);
    await button(page, 'restart node 1').click();
    await poll(() => steps(page)).toBe(8);
    await button(page, 'Save').click();
    await poll(() => status(page)).toContain('lab4-ex-node-crash.html');
    expect(existsSync(join(home, '.lab', 'lab4-ex-node-crash.html'))).toBe(true);

    const replayed = await lab4('--impl', impl, '--replay', '.lab/lab4-ex-node-crash.json');
    expect(replayed.stdout).toMatch(/node 1 sent a promise for round 3/i);
    expect(replayed.exitCode).toBe(1);
    const solution = await lab4('--solution', '--replay', '.lab/lab4-ex-node-crash.json');
    expect(solution.exitCode).toBe(0);
    const saved = await open(
      browser,
      await explore('lab4', '--impl', impl, '--from', '.lab/lab4-ex-node-crash.json'),
    );
    await poll(() => title(saved.page)).toMatch(/^Node 1 sent a promise/);
    expect(await steps(saved.page)).toBe(8);
    await saved.page.close();
    expect(complaints).toEqual([]);
    await page.close();
  });

  it('loses and duplicates messages, and goes back and forth', async () => {
    const { page, complaints } = await open(browser, address);
    await sendPrepares(page);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').click();
    await poll(() => steps(page)).toBe(6);
    await page.locator('.event[data-step="5"]').click();
    await button(page, 'Go back to this step').click();
    await poll(() => steps(page)).toBe(5);
    await button(page, 'Duplicate prepare(round 3) from 0 to 2').click();
    await poll(() => button(page, 'Deliver prepare(round 3) from 0 to 2').textContent()).toContain('×2');
    await button(page, 'Lose prepare(round 3) from 0 to 2').click();
    await poll(() => page.locator('.event[data-step]', { hasText: /lost$/ }).count()).toBe(1);
    await button(page, 'Undo').click();
    await poll(() => page.locator('.event[data-step]', { hasText: /lost$/ }).count()).toBe(0);
    await button(page, 'Redo').click();
    await poll(() => page.locator('.event[data-step]', { hasText: /lost$/ }).count()).toBe(1);
    expect(complaints).toEqual([]);
    await page.close();
  });

  it('reloads changed code with --watch, and shows the line of an endless loop', async () => {
    const { page, complaints } = await open(browser, address);
    await sendPrepares(page);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').click();
    await poll(() => steps(page)).toBe(6);
    await page.locator('.event[data-step="5"]').click();
    await button(page, 'Go back to this step').click();
    await poll(() => steps(page)).toBe(5);
    const file = join(impl, 'paxos-node.ts');
    const text = readFileSync(file, 'utf8');
    const changed = text.replace(/(\n {2}(?:override )?onMessage\([^)]*\)[^{]*\{)/, '$1\n    for (;;);');
    expect(changed).not.toBe(text);
    writeFileSync(file, changed);
    // A reload keeps the run, but not the undone steps.
    await poll(() => button(page, 'Redo').isDisabled()).toBe(true);
    expect(await steps(page)).toBe(5);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').click();
    await poll(() => title(page)).toContain('a loop does not end');
    const line = changed.split('\n').indexOf('    for (;;);') + 1;
    expect(await title(page)).toContain(`paxos-node.ts:${line}`);
    expect(await steps(page)).toBe(5);
    writeFileSync(file, text);
    await poll(() => steps(page)).toBe(6);
    expect(complaints).toEqual([]);
    await page.close();
  });

  it('serves only local requests from its own page with the token', async () => {
    const { host, port, pathname } = new URL(address);
    expect(new URL(address).hostname).toBe('127.0.0.1');
    const get = (path: string, headers: Record<string, string>) =>
      new Promise<number>((resolve, reject) => {
        request({ host: '127.0.0.1', port, path, headers }, (response) => {
          response.resume();
          resolve(response.statusCode ?? 0);
        })
          .on('error', reject)
          .end();
      });
    expect(await get(pathname, { host })).toBe(200);
    // An editor forwards the port to another one.
    expect(await get(pathname, { host: 'localhost:1' })).toBe(200);
    expect(await get('/', { host })).toBe(404);
    const other = pathname.endsWith('x/') ? 'y' : 'x';
    expect(await get(`${pathname.slice(0, -2)}${other}/`, { host })).toBe(404);
    expect(await get(pathname, { host: 'evil.example' })).toBe(404);
    const connect = (origin: string) =>
      new Promise<string>((resolve) => {
        const socket = new WebSocket(`ws://${host}${pathname}ws`, { origin });
        socket.on('open', () => {
          socket.close();
          resolve('open');
        });
        socket.on('error', (error) => resolve(error.message));
      });
    expect(await connect(`http://${host}`)).toBe('open');
    expect(await connect('http://evil.example')).toMatch(/403/);
    expect(await connect('http://localhost:1')).toMatch(/403/);
    expect(await connect('null')).toMatch(/403/);
  });
});

describe('--explore', () => {
  it('finds a fixed timeout in Lab 3', async () => {
    const fixed = join(home, 'fixed');
    const lab = readLab(3);
    applyMutant(lab, readMutants(lab).find(({ name }) => name === 'delay-not-increased')!, fixed);
    const { page, complaints } = await open(browser, await explore('lab3', '--impl', fixed));
    await button(page, 'Find a violation from here').click();
    await poll(() => status(page)).toMatch(/^Found the nearest violation, 5 steps later/);
    expect(await title(page)).toContain('expected "timeout" to 200 ms');
    expect(complaints).toEqual([]);
    await page.close();
  });

  it.each(['for (;;);', "/^(a+)+$/.test('a'.repeat(60) + '!');"])(
    'names the line at which a start hangs: %s',
    async (code) => {
      const file = join(impl, 'acceptor.ts');
      const changed = readFileSync(file, 'utf8').replace(/constructor\(.*\{/, (head) => `${head}\n${code}`);
      writeFileSync(file, changed);
      const { stderr } = await lab4('--explore', '--impl', impl);
      expect(stderr).toMatch(
        new RegExp(`does not end \\(\\S+/acceptor.ts:${changed.split('\n').indexOf(code) + 1}\\)`),
      );
    },
  );

  it("rejects a check that it can't explore", async () => {
    const { stderr, exitCode } = await lab4('--explore', '--only', 'ac-random');
    expect(stderr).toContain('ac-random');
    expect(exitCode).toBe(2);
  });
});

describe('the keyboard', () => {
  /** The name of the control that has the focus. */
  const focus = (page: Page) =>
    page.evaluate(() => {
      const control = document.querySelector(':focus:enabled');
      return control?.getAttribute('aria-label') ?? control?.textContent;
    });

  it('keeps its focus after each step, and after going back', async () => {
    const address = await explore('lab4', '--impl', impl, '--only', 'ex-node-crash');
    const { page, complaints } = await open(browser, address);
    const press = async (key: string, step: number) => {
      await page.keyboard.press(key);
      await poll(() => steps(page)).toBe(step);
    };
    await sendPrepares(page);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').press('Tab');
    expect(await focus(page)).toBe('Lose prepare(round 3) from 0 to 1');
    await press('Space', 6);
    expect(await focus(page)).toBe('Deliver prepare(round 3) from 0 to 2');
    await press('Enter', 7);
    expect(await focus(page)).toMatch(/^Deliver promise.* from 2 to 0/);
    expect(await violationsOf(page)).toEqual([]);

    await page.locator('.event[data-step="5"]').press('Enter');
    expect(await page.locator('.event:focus').getAttribute('aria-current')).toBe('step');
    await button(page, 'Go back to this step').focus();
    await press('Enter', 5);
    expect(await focus(page)).toBe('Deliver prepare(round 3) from 0 to 0');
    await press('Space', 6);
    await page.getByLabel('Crash node 0 during this step').press('ArrowDown');
    await poll(() => page.locator('.event-crash').count()).toBe(1);
    await poll(() => focus(page)).toMatch(/^Deliver prepare/);

    await button(page, 'Undo').focus();
    await press('Enter', 5);
    await press('Enter', 4);
    expect(await focus(page)).toBe('← Undo');
    await press('Enter', 3);
    expect(await focus(page)).toBe(await page.locator('.next .request').first().textContent());
    await press('Enter', 4);
    expect(complaints).toEqual([]);
    await page.close();
  });

  it('moves to Undo after a step that ends the run', async () => {
    const file = join(impl, 'paxos-node.ts');
    const handler = /\n {2}(?:override )?onMessage\([^)]*\)[^{]*\{/;
    writeFileSync(file, readFileSync(file, 'utf8').replace(handler, "$&\n    throw new Error('no');"));
    const { page } = await open(browser, await explore('lab4', '--impl', impl, '--only', 'ex-node-crash'));
    await sendPrepares(page);
    await button(page, 'Deliver prepare').press('Enter');
    await poll(() => page.locator('.next').count()).toBe(0);
    expect(await focus(page)).toBe('← Undo');
    await page.close();
  });
});

describe('the code in the stepper', () => {
  it("shows at once if it is a student's", async () => {
    const { page } = await open(browser, await explore('lab4', '--impl', impl, '--only', 'ex-node-crash'));
    await sendPrepares(page);
    await poll(() => page.locator('.code .line').count()).toBeGreaterThan(0);
    expect(await button(page, 'the code').count()).toBe(0);
    await page.close();
  });

  it('is hidden until a button is pressed if it is the solution', async () => {
    const lines = readReference(readLab(4))
      .flatMap(({ text }) => text.split('\n'))
      .map((line) => line.trim())
      .filter((line) => line.length > 20);
    const linesIn = (text: string) => lines.filter((line) => text.includes(line));
    const address = await explore('lab4', '--solution', '--only', 'ex-node-crash');
    const { page, complaints } = await open(browser, address);
    const shown = async () =>
      linesIn(
        await page.$$eval('main, [title]', (all) =>
          all.map((one) => `${one.textContent} ${one.getAttribute('title')}`).join('\n'),
        ),
      );
    await sendPrepares(page);
    await button(page, 'Deliver prepare(round 3) from 0 to 1').click();
    await poll(() => steps(page)).toBe(6);
    for (const step of [6, 5, 4]) {
      await page.locator(`.event[data-step="${step}"]`).click();
      expect(await shown()).toEqual([]);
    }
    await page.locator('.event[data-step="5"]').click();
    expect(await page.textContent('.effects')).toContain('sends prepare(round 3)');
    expect(await violationsOf(page)).toEqual([]);
    await button(page, 'Save').click();
    await poll(() => status(page)).toContain('lab4-ex-node-crash.html');
    expect(linesIn(readFileSync(join(home, '.lab', 'lab4-ex-node-crash.html'), 'utf8'))).toEqual([]);

    await button(page, 'Show the code').press('Enter');
    await poll(shown).not.toEqual([]);
    expect(await page.textContent('.step-title small')).toBe('step 5');
    expect(await violationsOf(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await poll(shown).toEqual([]);
    await button(page, 'Show the code').click();
    await page.reload();
    await poll(() => steps(page)).toBe(6);
    expect(await shown()).toEqual([]);
    expect(complaints).toEqual([]);
    await page.close();
  });
});

describe('the stepper of Lab 5', () => {
  it('runs replicas, with rows for the client and their logs at the selected step', async () => {
    const { page, complaints } = await open(browser, await explore('lab5', '--solution'));
    const choices = [
      ...[
        /Deliver prepare.* to 0/,
        /Deliver prepare.* to 1/,
        /Deliver promise/,
        /Deliver promise/,
        'client 100',
      ],
      ...[/Deliver accept.* to 0/, /Deliver accept.* to 1/, /Deliver learn/, /Deliver learn/, 'crash node 1'],
    ];
    for (const [i, name] of choices.entries()) {
      await button(page, name).click();
      await poll(() => page.locator('.step-title small').textContent()).toBe(`step ${4 + i}`);
    }
    const cells = () => page.locator('.logs td').evaluateAll((all) => all.map((one) => one.className));
    expect(await cells()).toEqual(['final', 'stale changed', '']);
    await page.keyboard.press('ArrowUp');
    await poll(cells).toEqual(['final changed', 'open', '']);
    expect(await page.locator('.event', { hasText: /client: |reply to/ }).count()).toBe(2);
    expect(await page.locator('h1.bad').count()).toBe(0);
    expect([...complaints, ...(await violationsOf(page))]).toEqual([]);
  });
});

it('steps through a timed run, and goes on from an earlier step', async () => {
  const { page, complaints } = await open(
    browser,
    await explore('lab4', '--impl', impl, '--from', 'pn-durable'),
  );
  await poll(() => title(page)).toMatch(/^Node \d sent a promise/);
  await button(page, 'Start').click();
  await poll(() => steps(page)).toBe(2);
  await button(page, 'Next step').click();
  await poll(() => steps(page)).toBe(3);
  await page.keyboard.press('PageDown');
  await poll(() => steps(page)).toBe(4);
  await button(page, 'crash node 0').click();
  await poll(() => page.locator('.event-crash').count()).toBe(1);
  const count = await steps(page);
  // The focus is now on another event, which Space must not choose.
  await page.keyboard.press('Home');
  await page.keyboard.press('Space');
  expect(await page.textContent('.timeline strong')).toBe(`2 of ${count}`);
  for (const screen of SCREENS) {
    expect(await unreachableControls(page, screen)).toEqual([]);
    await poll(() => textsOutOfView(page, '.selected rect, .step-title, .effects')).toEqual([]);
  }
  expect(complaints).toEqual([]);
  await page.close();
});
