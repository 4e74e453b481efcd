import { StateRecorder } from 'harness/runtime';
import { branchOf } from 'harness/trace';
import { describe, expect, it } from 'vitest';
import { poll, violationsOf } from '../chromium.ts';
import { type Draft, PINGED, run, send } from '../runs.ts';
import { explanation, openPage, pictureOf, written } from './pages.ts';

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

  it('opens on the wrong step with the state of all nodes, and says where none was recorded', async () => {
    const recorder = new StateRecorder();
    for (const step of [9, 10])
      recorder.add(step, [0, 1], (id) => ({
        name: `node ${id}`,
        fields: branchOf([['<b>', `<i>${id * step}`]]),
      }));
    const page = await openPage(
      written('states', {
        trace: PINGED,
        states: recorder.states,
        explanation: { ...explanation, picture: pictureOf([11, 10, 9]) },
        wrong: { step: 10, node: 1, text: '' },
      }),
    );
    const cells = page.getByRole('row', { name: /^<b>/ }).locator('td');
    expect(await cells.allTextContents()).toEqual(['<i>0', '<i>9 → <i>10']);
    await page.keyboard.press('ArrowLeft');
    expect(await page.textContent('.states')).toContain('the state before was not recorded');
    expect(await cells.allTextContents()).toEqual(['<i>0', '<i>9']);
    await page.keyboard.press('End');
    expect(await page.textContent('.states')).toBe('The state after step 11 was not recorded.');
  });

  it('hides message types and steps that are no causes', async () => {
    const page = await openPage(written('filters', { trace: PINGED, explanation }));
    expect(await page.locator('.event').count()).toBe(12);
    await page.getByLabel('heartbeat').uncheck();
    expect(await page.locator('.event').count()).toBe(9);
    await page.getByLabel('heartbeat').check();
    await page.getByLabel('only causes').check();
    // The step and its causes, with all faults and a row for the lost heartbeat.
    expect(await page.locator('.event', { hasNotText: 'left out' }).count()).toBe(9);
    expect(await page.locator('.event', { hasText: 'left out' }).count()).toBe(1);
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
