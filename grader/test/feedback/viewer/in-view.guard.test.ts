import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { readRuleExamples } from '../../../src/course/rule-examples.ts';
import { type ExamplePage, examplePage } from '../../../src/feedback/examples/example-page.ts';
import { correctRun } from '../../../src/feedback/examples/lab-examples.ts';
import { writePicturePage } from '../../../src/feedback/viewer/failure-page/write.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { launch, type Opened, open, violationsOf } from './chromium.ts';
import { addIsInView, textsOutOfView } from './in-view.ts';

const file = join(scratchFolder(), 'examples.html');
const site = { handoutUrl: 'handout.html' };
const examples = labNumbers()
  .map((number) => readLab(number))
  .flatMap((lab) => readRuleExamples(lab).map((one) => ({ ...examplePage(lab, one), site })));
const idOf = ({ check }: ExamplePage) => check.split(',')[0];
const sample = examples.filter((one, i) => i % 5 === 0 || ['4.7', '6.16', '7.8'].includes(idOf(one)));
let opened: Opened;

beforeAll(async () => {
  writePicturePage(file, { ...examples[0], examples });
  opened = await open(await launch(), pathToFileURL(file).href);
  await addIsInView(opened.page);
});
afterAll(() => opened.page.context().browser().close());

function show(page: Page, id: string) {
  return page.evaluate(async (id) => {
    history.replaceState(null, '', `?example=${id}`);
    dispatchEvent(new PopStateEvent('popstate'));
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  }, id);
}

/** The steps of a picture. Each has the rows with the arrows of its messages, except delayed ones, which start in its own row. */
function stepsOf({ trace, explanation: { picture } }: ExamplePage) {
  const rowSteps = picture.rows.map(({ steps }) => steps.map(({ step }) => step));
  return trace.steps
    .filter(({ step }) => rowSteps.flat().includes(step))
    .map(({ step, effects }) => {
      const arrivals = trace.steps.filter(({ event }) => event.type === 'deliver' && event.send === step);
      const rows = rowSteps.filter(
        (steps, i) =>
          arrivals.some((one) => steps.includes(one.step)) &&
          !picture.rows[i].arrows.some(({ since }) => since === step),
      );
      return { step, rows, isSending: effects.some(({ type }) => type === 'send') };
    });
}

/** Runs in the page. Presses the right arrow after each step, and names what is not in view. */
async function stepThrough(steps: ReturnType<typeof stepsOf>) {
  const flaws = [];
  for (const { step, rows, isSending } of steps) {
    const row = (numbers) => document.querySelector(numbers.map((one) => `[data-step="${one}"] rect`).join());
    const parts = {
      row: [document.querySelector(`.selected[data-step="${step}"] rect`)],
      arrows: rows.map(row),
      text: [document.querySelector('.step-title')],
      messages: isSending ? [document.querySelector('.effects')] : [],
    };
    for (const [name, elements] of Object.entries(parts))
      if (!elements.every((one) => one && globalThis.isInView(one))) flaws.push(`step ${step}: ${name}`);
    document.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight' }));
    await new Promise((resolve) => queueMicrotask(resolve));
  }
  return flaws;
}

it.each([
  [1920, 1080, examples],
  [1366, 650, sample],
  [390, 844, sample],
  [700, 600, sample],
])('at %i×%i, each step of an example is in view with its messages', async (width, height, shown) => {
  const { page, complaints } = opened;
  await page.setViewportSize({ width, height });
  const flaws = [];
  for (const example of shown) {
    const id = idOf(example);
    await show(page, id);
    const found = await page.evaluate(stepThrough, stepsOf(example));
    if (['4.7', '6.16', '7.8'].includes(id)) found.push(...(await violationsOf(page)));
    flaws.push(...found.map((flaw) => `${id} ${flaw}`));
  }
  expect(shown.length).toBeGreaterThan(15);
  expect([...flaws, ...complaints]).toEqual([]);
});

it("shows Raft's five logs together on a projector", async () => {
  const { page } = opened;
  await page.setViewportSize({ width: 1920, height: 1080 });
  await show(page, '6.16');
  await page.keyboard.press('End');
  expect(await page.locator('.logs tbody tr').count()).toBe(5);
  expect(await textsOutOfView(page, '.logs :is(th, td)')).toEqual([]);
});

it('shows the rule of an example first, and explains the notation of its labels', async () => {
  const { page } = opened;
  await page.setViewportSize({ width: 1920, height: 1080 });
  await show(page, '6.16');
  await page.keyboard.press('End');
  expect(await page.textContent('.lesson p')).toMatch(/^6\.16 The leader commits/);
  expect(await textsOutOfView(page, '.lesson p:first-child')).toEqual([]);
  expect(await page.textContent('.lesson')).toContain('request 2 of client 100');
  expect(await page.textContent('.step-title')).toContain('from node 4');
});

it("has each step of a lab's correct run in view on a projector, with what it sends", async () => {
  const runs = labNumbers().flatMap((number) => correctRun(readLab(number)) ?? []);
  const own = await open(opened.page.context().browser(), 'about:blank');
  await own.page.setViewportSize({ width: 1920, height: 1080 });
  const flaws = [];
  for (const [i, run] of runs.entries()) {
    const path = join(scratchFolder(), `correct-${i}.html`);
    writePicturePage(path, { ...run, site, examples: [{ ...run, site }] });
    await own.page.goto(pathToFileURL(path).href);
    await addIsInView(own.page);
    const steps = run.trace.steps.map(({ step, effects }) => ({
      step,
      rows: [],
      isSending: effects.some(({ type }) => type === 'send'),
    }));
    flaws.push(...(await own.page.evaluate(stepThrough, steps)).map((flaw) => `${run.lab} ${flaw}`));
  }
  expect(runs.length).toBeGreaterThan(4);
  expect([...flaws, ...own.complaints]).toEqual([]);
});
