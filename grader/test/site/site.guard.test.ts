import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readSecrets } from '../../src/authoring/handout/secrets.ts';
import { siteTree } from '../../src/authoring/site/site-tree.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../src/course/rule-examples.ts';
import { listFiles } from '../../src/files/list.ts';
import { launch, open, violationsOf } from '../feedback/viewer/chromium.ts';
import { command, root } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';

const HANDOUT = 'labs/lab4-paxos/README.html';
const BASE = '/~tove/course/';
const site = join(scratchFolder(), 'site');
const read = (path: string): string => readFileSync(join(site, path), 'utf8');
const textPages = (): string[] => listFiles(site).filter((path) => /^(?!examples\/).*\.html$/.test(path));
const server = createServer(({ url }, response) => {
  const path = url.replace(/\?.*/, '');
  // Browsers ask each host for this.
  if (path === '/favicon.ico') response.writeHead(204).end();
  else if (!path.startsWith(BASE) || !existsSync(join(site, path.slice(BASE.length))))
    response.writeHead(404).end();
  else response.writeHead(200, { 'content-type': 'text/html' }).end(read(path.slice(BASE.length)));
});
const fromFile = (path: string): string => `${pathToFileURL(site).href}/${path}`;
const fromServer = (path: string): string => `http://127.0.0.1:${server.address().port}${BASE}${path}`;
let browser: Browser;

beforeAll(async () => {
  const { exitCode, stderr } = await command(root, 'handout', '--site', site, '--lab', '4,5');
  expect(exitCode, stderr).toBe(0);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  server.close();
});

async function visit(url: string, width: number, height: number) {
  const opened = await open(browser, url, { width, height });
  onTestFinished(() => opened.page.close());
  return opened;
}

it('has only the named labs, and no dead link or anchor', () => {
  expect(
    new Set(
      listFiles(site)
        .join()
        .match(/lab\d+(?=-|\.html)/g),
    ),
  ).toEqual(new Set(['lab4', 'lab5']));
  const links = textPages().flatMap((path) =>
    [...read(path).matchAll(/<a href="(?!https:)([^"?#]*)[^"#]*#?([^"]*)"/g)].map(([, file, anchor]) => ({
      target: file === '' ? path : posix.join(posix.dirname(path), file),
      anchor,
    })),
  );
  expect(links.filter(({ anchor }) => anchor !== '').length).toBeGreaterThan(10);
  for (const { target, anchor } of links) expect(read(target)).toContain(anchor && ` id="${anchor}"`);
});

it('links each requirement that has an example to it', () => {
  const linked = [...read(HANDOUT).matchAll(/<strong>(4\.\d+)<\/strong>.*\?example=\1">\(example\)/g)];
  expect(linked.map(([, id]) => id).sort()).toEqual(readRuleExamples(readLab(4)).flatMap(idsOf).sort());
});

it('lists the manual in the order of its table of contents', () => {
  const pagesIn = (text: string): string[] => text.match(/for-students\/[\w-]+/g) ?? [];
  const listed = pagesIn(read('index.html'));
  expect(listed.length).toBeGreaterThan(10);
  expect(listed).toEqual(pagesIn(readFileSync(join(root, 'docs/README.md'), 'utf8')));
});

it('scans the data of the examples for secrets', () => {
  const secrets = {
    ...readSecrets(scratchFolder(), undefined),
    phrases: new Map([['was never chosen', 'a hint']]),
  };
  expect(() => siteTree('Course', [readLab(4)], new Map(), secrets)).toThrow('examples/lab4.html: a hint');
});

/** Runs in the page. Presses the right arrow until the run ends, and describes the selected row at each step. */
async function stepThrough() {
  const seen = [];
  for (;;) {
    const status = document.querySelector('[role=status]').textContent;
    if (status === seen.at(-1)?.status) return seen;
    const row = document.querySelector('.event.selected rect').getBoundingClientRect();
    const top = document.querySelector('.names').getBoundingClientRect().bottom;
    const { bottom } = document.querySelector('.scroller').getBoundingClientRect();
    const isInView =
      row.top >= top - 2 && row.bottom <= Math.min(bottom, innerHeight) + 2 && row.right <= innerWidth;
    seen.push({ status, isInView });
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
    await new Promise((resolve) => setTimeout(resolve));
  }
}

describe.each([
  ['a file', fromFile],
  ['a path of a server', fromServer],
])('from %s', (_, addressOf) => {
  it.each([
    [1920, 1080],
    [1280, 720],
  ])('an example is large at %i×%i, and follows the arrow keys', async (width, height) => {
    const { page, complaints } = await visit(addressOf(HANDOUT), width, height);
    await page
      .locator('li', { hasText: /^4\.7 / })
      .getByRole('link', { name: '(example)' })
      .click();
    await page.getByRole('heading', { name: /^Without 4\.7/ }).waitFor();
    const status = () => page.getByRole('status').textContent();
    const first = await status();
    await page.keyboard.press('ArrowRight');
    expect(await status()).not.toBe(first);
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('ArrowLeft');
    expect(await status()).toBe(first);
    const fontSize = await page
      .locator('.event .what')
      .first()
      .evaluate((text) => Number.parseFloat(getComputedStyle(text).fontSize) * text.currentCSSZoom);
    expect(fontSize).toBeGreaterThanOrEqual(height / 40);
    const steps = await page.evaluate(stepThrough);
    expect(steps.length).toBeGreaterThan(10);
    expect(steps.filter(({ isInView }) => !isInView)).toEqual([]);
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole('link', { name: /^Lab 4/ }).click();
    await page.waitForURL(addressOf(HANDOUT));
    expect(complaints).toEqual([]);
  });

  it('a handout fits a phone, with whole pictures and readable code', async () => {
    const { page, complaints } = await visit(addressOf('index.html'), 360, 740);
    expect(await violationsOf(page)).toEqual([]);
    await page.getByRole('link', { name: /^Lab 4/ }).click();
    await page.waitForURL(addressOf(HANDOUT));
    await page.getByText('Hint: two values are chosen').click();
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(360);
    const edges = await page.$$eval('img', (all) => all.map((one) => one.getBoundingClientRect().right));
    expect(edges).toHaveLength(5);
    expect(Math.max(...edges)).toBeLessThanOrEqual(360);
    const codeSize = await page.$eval('pre code', (code) =>
      Number.parseFloat(getComputedStyle(code).fontSize),
    );
    expect(codeSize).toBeGreaterThanOrEqual(14);
    expect([...(await violationsOf(page)), ...complaints]).toEqual([]);
  });
});

it('an example links back to its requirement', async () => {
  const { page } = await visit(fromFile('examples/lab4.html?example=4.7'), 1280, 720);
  await page.getByRole('link', { name: 'Requirement 4.7' }).click();
  expect(await page.locator('li:target').innerText()).toMatch(/^4\.7 /);
});

it('a tap enlarges a figure on a phone', async () => {
  const { page } = await visit(fromFile(HANDOUT), 360, 740);
  const figure = page.locator('img').first();
  await figure.click();
  expect((await figure.boundingBox()).width).toBeGreaterThan(900);
  expect([await page.evaluate('document.documentElement.scrollWidth'), await violationsOf(page)]).toEqual([
    360,
    [],
  ]);
});

it('no page scrolls sideways on a phone', async () => {
  const { page } = await visit(fromFile('index.html'), 360, 740);
  for (const path of [...textPages(), 'examples/lab5.html?example=5.8']) {
    await page.goto(fromFile(path));
    await page.$$eval('details', (all) => all.map((one) => one.setAttribute('open', '')));
    expect(await page.evaluate('document.documentElement.scrollWidth'), path).toBe(360);
  }
});

it('each step of each example of Lab 5 stays in view', async () => {
  const { page } = await visit(fromServer('examples/lab5.html'), 1280, 720);
  expect(await violationsOf(page)).toEqual([]);
  const links = await page.locator('.examples a').all();
  expect(links.length).toBeGreaterThan(30);
  for (const link of links) {
    await link.dispatchEvent('click');
    const steps = await page.evaluate(stepThrough);
    expect(steps.length, page.url()).toBeGreaterThan(1);
    expect
      .soft(
        steps.filter(({ isInView }) => !isInView),
        page.url(),
      )
      .toEqual([]);
  }
});
