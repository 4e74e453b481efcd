import { describe, expect, it } from 'vitest';
import { answers, chainOf, nodeWith, once } from '../diagnose-text.ts';

it.each([
  [
    'the formula of a helper',
    'n > 2 && this.isLarge(n)',
    /in isLarge, which supplied this.isLarge\(n\)\n7 │/,
  ],
  [
    'the removal of an entry',
    'n > 2 && this.pages.get(2) === undefined',
    /in drop, which changed this.pages.get\(2\) at 20 ms\n8 │/,
  ],
])('a condition shows %s', async (_, test, expected) => {
  const text = nodeWith(`pages = new Map([[1, 'a'], [2, 'b']]);
    onRequest(client, { n }) {
      if (${test}) this.env.emit({ type: 'is' });
      this.drop(n);
    }
    isLarge(n) { return n >= 3; }
    drop(n) { this.pages.delete(n); }`);
  expect(await chainOf(text, answers([1, 2, 3], 'none', {}))).toMatch(expected);
});

describe('after a crash', () => {
  const text = nodeWith(`onStart() { this.total = this.env.storage.get('sum') ?? 0; }
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: this.total });
      this.total += n;
      this.env.storage.put('sum', this.total);
      this.env.storage.sync();
    }`);
  const keeps = answers([20, 30, 'restart', 0], 'none');

  it('a value that was not stored shows the line that restored it', async () => {
    expect(await chainOf(text.replace(/this.env.storage.put.*/, ''), keeps)).toMatch(
      /in onStart, which wrote this.total at 30 ms\n2 │ .* = undefined$/,
    );
  });

  it('a condition shows the line that restored another value', async () => {
    const guarded = text.replace('n === 0', 'this.total === 30').replace("'sum', this.total", "'sum', n");
    expect(await chainOf(guarded, answers([20, 30, 'restart', 0], 'none', {}))).toContain(
      'in onStart, which wrote this.total at 30 ms',
    );
  });

  it('a put without a sync is named', async () => {
    expect(await chainOf(text.replace('this.env.storage.sync();', ''), keeps)).toMatch(
      /whose put at 20 ms was lost in the crash\n6 │ this.env.storage.put/,
    );
  });

  it('a wrong value that was stored is followed through the storage', async () => {
    expect(await chainOf(text.replace('this.total += n', 'this.total += n - 1'), keeps)).toMatch(
      /which supplied this.total at 20 ms\n5 │ this.total \+= n - 1; │ n = 30/,
    );
  });
});

describe('a missing put', () => {
  const nodeThat = (write: string, save = '') =>
    nodeWith(`onStart() { this.vote = this.env.storage.get('vote') ?? 0; this.log = []; }
      onRequest(client, { n }) { if (n === 1) this.begin(); else this.answer(n); }
      answer(n) {
        if (this.vote !== 1) return;
        this.note(n);
        ${save}
        this.unrelated = n;
        this.env.emit({ type: 'is' });
      }
      note(n) { ${write} }
      begin() { this.vote = 1; this.save(); }
      save() { this.put('vote', this.vote); this.put('log', this.log); this.env.storage.sync(); }
      put(key, value) { this.env.storage.put(key, value); }`);
  const stores = () => once(answers([1, 2], 'none', { isUnstored: true }));

  it.each(['this.vote = n;', 'this.log.push(n);', 'const { log } = this; log.push(n);'])(
    'shows the write `%s`',
    async (write) => {
      expect(await chainOf(nodeThat(write), stores())).toMatch(/^in note\n11 │ .*$/);
    },
  );

  it('shows the condition that skipped it', async () => {
    const text = nodeThat('this.vote = n;', 'this.save();').replace(
      'save() {',
      '$& if (this.vote > 1) return;',
    );
    expect(await chainOf(text, stores())).toMatch(/^in save\n.*\nin note, whose write had no put after it/);
  });

  it('shows the write that a restart undid, unless a put followed', async () => {
    const after = (save: string) =>
      chainOf(nodeThat('this.vote = n;', save), once(answers([1, 2, 'restart', 3], 'none', {})));
    expect(await after('')).toContain('in note, whose write at 20 ms had no put after it');
    expect(await after("this.put('other', n); this.env.storage.sync();")).toContain(
      'in onStart, which wrote',
    );
  });
});

it.each(['this.log = this.log.slice(0, 0);', 'this.log.length = 0;', 'this.log.splice(0);'])(
  'a wrong number that fell with the size of a list shows `%s`',
  async (cut) => {
    const text = nodeWith(`log = [];
      onRequest(client, { n }) {
        if (n === 3) this.cut();
        this.log.push(n);
        this.env.emit({ type: 'is', value: this.log.length + 1 });
      }
      cut() { ${cut} }`);
    expect(await chainOf(text, once(answers([1, 2, 3], 'none')))).toContain('in cut, which changed this.log');
    expect(await chainOf(text, once(answers([1, 3, 4], 'none')))).not.toContain('in cut');
  },
);
