import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import { poll, violationsOf } from '../chromium.ts';
import { CHAIN, FILES, RECORDING } from '../recording.ts';
import { PINGED } from '../runs.ts';
import { explanation, openPage, pictureOf, written } from './pages.ts';

const failure = { trace: PINGED, explanation: { ...explanation, picture: pictureOf([10, 4, 3]) } };
const example = {
  ...failure,
  lab: 'Lab 9: Test',
  check: '9.1',
  title: 'A ping is lost',
  message: '',
  lesson: { harm: 'Nobody answers.', requirements: [{ id: '9.1', text: 'Answer.' }] },
};
const examples = { ...example, examples: [example] };
const selectedStep = (page) => page.locator('.event.selected').getAttribute('data-step');

describe('an address', () => {
  it('shows the same view and step after a reload, whatever the reader did', async () => {
    const history = { operations: [], omittedCount: 0, order: [], state: '' };
    const page = await openPage(written('reloaded', { ...failure, history }));
    const shown = () => page.locator('.choice [aria-pressed=true], main > [role=status]').allTextContents();
    const action = fc.constantFrom('Key steps', 'Whole run', 'Client history', 'ArrowLeft', 'End', 'c');
    const sequences = [
      ['Whole run'],
      ['End', 'Key steps'],
      ['Client history'],
      ...fc.sample(fc.array(action, { minLength: 2, maxLength: 4 }), { seed: 1, numRuns: 6 }),
    ];
    for (const actions of sequences) {
      for (const name of actions)
        if (name.includes(' ')) await page.getByRole('button', { name }).dispatchEvent('click');
        else await page.keyboard.press(name);
      const before = await shown();
      await page.reload();
      expect(await shown(), actions.join()).toEqual(before);
    }
  });

  it('scrolls to its step', async () => {
    const url = written('linked', { ...example, description: 'Long. '.repeat(200) });
    const page = await openPage(`${url}#10`, { width: 390, height: 500 });
    const isInView = (row) => {
      const { x, y, height } = row.getBoundingClientRect();
      return row.contains(document.elementFromPoint(Math.max(0, x) + 20, y + height / 2));
    };
    await poll(() => page.$eval('.event.selected', isInView)).toBe(true);
  });

  it('returns to each example and its step with Back and Forward', async () => {
    const lesson = { harm: 'Silence.', requirements: [{ id: '9.2', text: 'Ask.' }] };
    const other = { ...example, check: '9.2', title: 'No ping', lesson };
    // Only a served page changes its example without loading again.
    const html = readFileSync(new URL(written('two', { ...example, examples: [example, other] })));
    const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end(html));
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const page = await openPage(`http://127.0.0.1:${server.address().port}/?example=9.1`);
    const shown = async () => [(await page.title()).split(' ')[0], await selectedStep(page)];
    await page.keyboard.press('End');
    await page.locator('.examples summary').click();
    await page.getByRole('link', { name: '9.2 No ping' }).click();
    expect(await shown()).toEqual(['9.2', '3']);
    await page.keyboard.press('ArrowRight');
    await page.goBack();
    await poll(shown).toEqual(['9.1', '10']);
    await page.goForward();
    await poll(shown).toEqual(['9.2', '4']);
  });

  it('keeps the filters', async () => {
    const odd = JSON.parse(JSON.stringify(failure).replaceAll('heartbeat', 'a&b=#%+ c'));
    const page = await openPage(`${written('filtered', odd)}#whole-11`);
    const shown = () => page.locator('.event, label:has(:checked), main > [role=status]').allTextContents();
    const unfiltered = await shown();
    await page.getByLabel('a&b=#%+ c').uncheck();
    await page.getByLabel('only causes').check();
    await page.keyboard.press('Home');
    const filtered = await shown();
    expect(filtered.length).toBeLessThan(unfiltered.length);
    await page.reload();
    expect(await shown()).toEqual(filtered);
  });

  it('says that a page of direct calls lacks its step', async () => {
    const page = await openPage(
      `${written('calls', { explanation, recording: RECORDING, files: FILES })}#999`,
    );
    expect(await page.getByRole('alert').textContent()).toBe('This page has no step 999.');
  });

  it('says what the page lacks or cannot read', async () => {
    const trace = { ...PINGED, steps: PINGED.steps.filter(({ step }) => step !== 7) };
    const url = written('beyond', { ...failure, trace });
    const page = await openPage(url);
    for (const [hash, lack] of [
      ['#whole&causes=98', 'step 98'],
      ['#7', 'step 7'],
      ['#history', 'client history'],
      ...['#step=abc', '#whole-x', '#whole-', '#12-', '#3&x=1'].map((one) => [one, `step or view "${one}"`]),
      ['#99', 'step 99'],
    ]) {
      await page.goto(url + hash);
      await poll(() => page.getByRole('alert').textContent()).toBe(`This page has no ${lack}.`);
    }
    await page.keyboard.press('Home');
    expect([await selectedStep(page), await page.getByRole('alert').count()]).toEqual(['3', 0]);
  });

  it('says that its example does not exist, and offers the others', async () => {
    const page = await openPage(`${written('unknown', examples)}?example=<b>9.4`);
    expect(await page.locator('h1').textContent()).toBe('There is no example "<b>9.4"');
    expect([await page.locator('.event').count(), await violationsOf(page)]).toEqual([0, []]);
    await page.getByRole('link', { name: '9.1 A ping is lost' }).click();
    expect(await selectedStep(page)).toBe('3');
  });
});

describe('the first look at a page', () => {
  const dimmedSteps = (page) =>
    page.$eval('.unreached-rows', (cover) =>
      [...document.querySelectorAll('.event[data-step]')]
        .filter(() => getComputedStyle(cover).fill !== 'none')
        .filter((row) => row.querySelector('rect').getBBox().y >= cover.getBBox().y)
        .map((row) => row.dataset.step),
    );

  it('has the first step of an example, and later steps are dim until they are reached', async () => {
    const page = await openPage(written('dimmed', example));
    expect([await selectedStep(page), await dimmedSteps(page)]).toEqual(['3', ['4', '10']]);
    await page.keyboard.press('ArrowRight');
    expect(await dimmedSteps(page)).toEqual(['10']);
    await page.goto(`${written('undimmed', failure)}#3`);
    expect(await dimmedSteps(page)).toEqual([]);
  });

  it.each([2304, 2345])('has the links of a failure above the type error %i', async (code) => {
    const warning = { kind: 'types', path: 'a.ts', line: 1, code, message: 'Wrong.' };
    const page = await openPage(
      written('warned', {
        trace: PINGED,
        explanation: { ...explanation, chain: CHAIN, picture: pictureOf([11]), warning },
        recording: RECORDING,
        files: FILES,
      }),
    );
    const links = await page.locator('.chain').boundingBox();
    expect((await page.locator('.warning').boundingBox()).y).toBeGreaterThan(links.y + links.height);
  });
});
