/** Reading a site in a browser. */
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { listFiles } from '../../src/files/list.ts';
import { launch, open, violationsOf } from '../feedback/viewer/chromium.ts';
import { type Served, serve, sharedSite } from '../playground/site.ts';

const HANDOUT = 'labs/lab4-paxos/README.html';
let site = '';
let served: Served;
let browser: Browser;
const textPages = (): string[] => listFiles(site).filter((path) => /^(?!examples\/).*\.html$/.test(path));
const fromFile = (path: string): string => `${pathToFileURL(site).href}/${path}`;
const fromServer = (path: string): string => served.urlOf(path);

beforeAll(async () => {
  site = await sharedSite();
  served = await serve(site);
  browser = await launch();
});
afterAll(async () => {
  await browser?.close();
  served?.close();
});

async function visit(url: string, width: number, height: number) {
  const opened = await open(browser, url, { width, height });
  onTestFinished(() => opened.page.close());
  return opened;
}

describe('the front page', () => {
  it.each([
    [1366, 768],
    [360, 740],
  ])('plays an example at %i×%i, row by row, until it is paused', async (width, height) => {
    const { page, complaints } = await visit(fromFile('index.html'), width, height);
    const drawing = page.locator('.drawing:visible');
    const uncovered = await drawing.evaluate((element) => {
      const cover = element.querySelector('.cover');
      const [animation] = cover.getAnimations();
      const counts = new Set();
      for (let time = 0; time < animation.effect.getTiming().duration; time += 100) {
        animation.currentTime = time;
        const { top } = cover.getBoundingClientRect();
        const rows = [...element.querySelectorAll('.event > rect')];
        counts.add(rows.filter((row) => row.getBoundingClientRect().bottom <= top + 2).length);
      }
      return [...counts];
    });
    const rowCount = await drawing.locator('.event').count();
    expect(rowCount).toBeGreaterThan(4);
    expect(uncovered).toEqual(Array.from({ length: rowCount }, (_, i) => i + 1));
    await page.getByLabel('Pause').check();
    expect(await page.evaluate('document.getAnimations().map((one) => one.playState)')).toEqual(['paused']);
    expect([...(await violationsOf(page)), ...complaints]).toEqual([]);
    await page.getByRole('link', { name: 'Step through it yourself' }).click();
    await page.getByRole('heading', { name: /^Without / }).waitFor();
  });

  it('leads to a first task, whose page says what it needs if it is opened from a file', async () => {
    const { page } = await visit(fromFile('index.html'), 1366, 768);
    await page.getByRole('link', { name: 'Fix your first bug' }).click();
    await page.getByRole('heading', { name: /^Tutorial/ }).waitFor();
    await page.getByText(/needs .*a web server/).waitFor();
    expect(await violationsOf(page)).toEqual([]);
  });
});

it.each(['solve/lab2.html', 'docs/for-students/getting-started.html'])('%s is accessible', async (path) => {
  const { page, complaints } = await visit(fromServer(path), 1280, 720);
  expect([...(await violationsOf(page)), ...complaints]).toEqual([]);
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
