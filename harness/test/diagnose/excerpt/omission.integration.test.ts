import { describe, expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith, start } from '../diagnose-text.ts';

describe('something that is due', () => {
  it('shows the part of the condition that stopped it, and the code that was not reached', async () => {
    const text = nodeWith(`limit = 5;
      onRequest(client, { n }) {
        if (client < 0 || n > this.limit) return;
        this.env.emit({ type: 'is', value: n });
      }`);
    const chain = await chainOf(text, answers([3, 7], 7));
    expect(chain).toMatch(/^in onRequest\n4 │ .* │ n = 7, this.limit = 5\n/);
    expect(chain).toMatch(/5 │ this.env.emit.* │ not reached/);
    expect((await diagnoseText(text, answers([3, 7], 7))).chain[0].isStop).toBe(true);
  });

  it('shows no code if no condition stopped it', async () => {
    const text = nodeWith(`onRequest(client, { n }) { this.n = n; }
      tell() { this.env.emit({ type: 'is', value: this.n }); }`);
    expect(await chainOf(text, answers([7], 7))).toBe('');
  });

  it('shows only a condition that skipped a way to it', async () => {
    const text = nodeWith(`onRequest(client, { n }) {
        if (n < 5) this.tell();
        if (client < 0) this.client = client;
      }
      tell() { this.env.emit({ type: 'is' }); }`);
    expect(await chainOf(text, answers([7], 7))).toMatch(/3 │ .* │ n = 7\n4 │ [^│]*$/);
  });
});

describe('a stall', () => {
  /** Node 1 polls node 0 for a page. */
  const LIBRARY = nodeWith(`pages = new Map([[1, 'a'], [2, 'b'], [3, 'c']]);
    onStart() {
      this.env.setTimer('poll', 10);
    }
    onRequest(client, { type, page }) {
      if (type === 'want') this.wanted = page;
      else this.pages.delete(page);
    }
    onTimer(name) {
      if (this.wanted !== undefined) this.env.send(0, { type: 'ask', page: this.wanted });
      this.env.setTimer('poll', 10); // again
    }
    onMessage(from, { type, page, text }) {
      if (type === 'page') return this.env.emit({ type: 'read', text });
      const found = this.pages.get(page);
      if (found === undefined) return;
      this.env.send(from, { type: 'page', text: found });
    }`);
  const reads = (dropped: number) => (): void => {
    const run = start(2);
    run.runFor(15);
    run.request(9, 0, { type: 'drop', page: dropped });
    run.request(9, 1, { type: 'want', page: 2 });
    run.expectEventually('Reading', () => run.last(1, 'read')?.text === 'b' || 'no page', { within: 50 });
  };

  it('shows no code if no step is known to be stuck', async () => {
    expect(await chainOf(LIBRARY.replace("[2, 'b'], ", ''), reads(1))).toBe('');
    expect(await chainOf(LIBRARY.replace("type === 'page'", "type === 'Page'"), reads(1))).toBe('');
  });

  it('shows the line that removed what the waiting node asks for', async () => {
    expect(await chainOf(LIBRARY, reads(2))).toMatch(/found = undefined.*which removed pages\[2\] = "b"/s);
  });

  it('shows no code for an ignored answer that no rule names', async () => {
    const text = nodeWith(`onRequest(client, { type, page }) {
        if (type === 'want') this.env.send(0, { type: 'ask', page });
      }
      onMessage(from, { type, page }) {
        if (type === 'ask') return this.env.send(from, { type: 'page', page });
        if (page > 2) this.env.emit({ type: 'read', text: 'b' });
      }`);
    expect(await chainOf(text, reads(1))).toBe('');
  });

  it('shows the last effect of a timer that is not set again', async () => {
    const text = LIBRARY.replace(/.*\/\/ again/, '').replace("'poll', 10", "'poll', 20");
    expect(await chainOf(text, reads(2))).toMatch(/^in onTimer\n11 │ .*type: 'ask'/);
  });

  it('gets no search for a repair', async () => {
    const text = LIBRARY.replace('found === undefined', 'found !== undefined');
    const { repair } = await diagnoseText(text, reads(1), { suggestEdits: true });
    expect(repair).toBeUndefined();
  });
});
