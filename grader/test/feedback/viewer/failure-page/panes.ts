import { StateRecorder } from 'harness/runtime';
import { branchOf } from 'harness/trace';
import { describe, expect, it } from 'vitest';
import { textsOutOfView } from '../in-view.ts';
import { CHAIN, FILES, RECORDING } from '../recording.ts';
import { PINGED } from '../runs.ts';
import { SCREENS } from '../step-controls.ts';
import { explanation, openPage, partsOutOfView, pictureOf, written } from './pages.ts';

describe('the panes of a stall with five nodes', () => {
  const steps = PINGED.steps.map(({ step }) => step);
  const recorder = new StateRecorder();
  for (const step of steps)
    recorder.add(step, [0, 1, 2, 3, 4], (id) => ({
      name: `node ${id}`,
      disk: branchOf([['vote', '1']]),
      fields: branchOf([
        ['bank', { ...branchOf([['accounts', branchOf([['ada', '5']])]]), kind: 'given' }],
        ...Array.from({ length: 40 }, (_, i) => [`field${i}`, String(step)] as const),
      ]),
    }));
  const tables = [{ head: ['At the end', 'node 0'], rows: [], timers: ['timers', 'none'], equal: [] }];
  const stall = {
    trace: PINGED,
    explanation: { ...explanation, tables, chain: CHAIN, picture: pictureOf(steps) },
    recording: RECORDING,
    files: FILES,
    states: recorder.states,
    prints: Array(100).fill('here'),
  };

  it('stay in view and at the chosen step while the reader scrolls and follows a value', async () => {
    const page = await openPage(written('panes', stall), { width: 1366, height: 768 });
    const value = page.getByRole('row', { name: 'field39' }).locator('ins').last();
    expect(await partsOutOfView(page)).toEqual([]);
    expect((await page.locator('.side').boundingBox()).height).toBeGreaterThan(320);
    await value.scrollIntoViewIfNeeded();
    await page.getByRole('button', { name: 'pong.sum 3' }).click();
    expect([await partsOutOfView(page), await value.textContent()]).toEqual([[], '3']);
    expect(await page.locator('table').count()).toBe(1);
    await page.getByRole('button', { name: /^Whole run/ }).click();
    expect(await partsOutOfView(page)).toEqual([]);
    await page.getByRole('button', { name: 'Show the state at the end' }).click();
    expect(await value.textContent()).toBe(String(PINGED.length));
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(768);
  });

  it('show the whole picture and the disk after a restart, without scrolling or wrapping', async () => {
    const head = ['On its disk', 'at the restart', 'stored by', 'read back'];
    const rows = [['acc', '{rnd: 5, vrnd: -1, vval: ""}', 'paxos-node.ts:99 → 70, on accept', 'yes']];
    // The rows that the step changed would come first.
    const states = {
      ...stall.states,
      steps: Object.fromEntries(steps.map((step) => [step, stall.states.steps[1]])),
    };
    const restart = {
      ...stall,
      states,
      explanation: { ...stall.explanation, tables: [{ head, rows, equal: [] }] },
    };
    const page = await openPage(written('restart', restart), { width: 1366, height: 768 });
    expect(await page.locator('.scroller').evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0);
    for (const name of [/^acc /, /^vote /]) {
      const { y, height } = await page.getByRole('row', { name }).boundingBox();
      expect(height).toBeLessThan(30);
      expect(y + height).toBeLessThan(768);
    }
  });

  it.each(SCREENS)('show each step with its messages at $width×$height', async (screen) => {
    const page = await openPage(written(`steps-${screen.width}`, stall), screen);
    await page.keyboard.press('Home');
    for (const step of steps) {
      expect(await textsOutOfView(page, '.selected rect, .step-title, .effects'), `step ${step}`).toEqual([]);
      await page.keyboard.press('ArrowRight');
    }
  });

  it('leave room for the picture and the controls in a low window', async () => {
    const page = await openPage(`${written('low', stall)}#whole`, { width: 683, height: 325 });
    expect((await page.locator('.scroller').boundingBox()).height).toBeGreaterThan(100);
    expect(await textsOutOfView(page, '.selected rect, .timeline > *')).toEqual([]);
  });

  it('fit narrow windows, and unfold a given object', async () => {
    const page = await openPage(written('narrow-panes', stall));
    for (const width of [820, 390]) {
      await page.setViewportSize({ width, height: 700 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    }
    expect(await page.getByRole('button', { name: 'accounts' }).count()).toBe(0);
    for (const name of ['Unchanged', 'bank', 'accounts']) await page.getByRole('button', { name }).click();
    expect(await page.getByRole('row', { name: 'ada' }).textContent()).toBe('ada55555');
  });
});
