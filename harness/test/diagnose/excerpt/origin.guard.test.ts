import { describe, expect, it } from 'vitest';
import { answers, chainOf, diagnoseText, nodeWith, start } from '../diagnose-text.ts';

describe('after a crash', () => {
  const text = nodeWith(`onStart() { this.total = this.env.storage.get('sum') ?? 0; }
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: this.total });
      this.total += n;
      this.env.storage.put('sum', this.total);
      this.env.storage.sync();
    }`);
  const keeps = answers([20, 30, 'restart', 0], 'none');

  it('a value that was not stored shows its last write before the crash', async () => {
    expect(await chainOf(text.replace(/this.env.storage.put.*/, ''), keeps)).toMatch(
      /which wrote this.total before the crash at 20 ms\n5 │ this.total \+= n; │ n = 30$/,
    );
  });

  const unsynced = text.replace('this.env.storage.sync();', '');

  it.each([
    ['a field', unsynced, 'total'],
    ['a private field', unsynced.replaceAll('.total', '.#total').replace('onStart', '#total; $&'), '#total'],
    ['a nested field', unsynced.replaceAll('.total', '.s.total').replace('onStart', 's = {}; $&'), 's.total'],
    [
      'a pattern',
      unsynced.replace('if (n', 'const { total } = this; $&').replace('value: this.', 'value: '),
      'total',
    ],
  ])('%s that the wrong step read is shown before and after', async (_, source, name) => {
    const { restart } = await diagnoseText(source, keeps);
    const disk = { rows: [], otherCount: 0, missing: ['sum'], missingCount: 1 };
    expect(restart).toEqual({ node: 0, fields: [{ name, values: ['50', '0'] }], disk });
  });

  it.each([
    ['it was restored', text, keeps],
    ['a later step wrote it', unsynced, answers([20, 'restart', 5, 0], 'none')],
    [
      'the step read another one of its name',
      unsynced.replace('value: this.', '$&other.').replace('onStart', 'other = { total: 1 }; $&'),
      keeps,
    ],
  ])('a field is not shown if %s', async (_, source, check) => {
    expect(await diagnoseText(source, check)).toMatchObject({ restart: undefined });
  });

  it('a wrong value that was stored is followed through the storage', async () => {
    expect(await chainOf(text.replace('this.total += n', 'this.total += n - 1'), keeps)).toMatch(
      /which supplied this.total at 20 ms\n5 │ this.total \+= n - 1; │ n = 30/,
    );
  });
});

it('a lost entry is shown although a later step added another one', async () => {
  const text = nodeWith(`votes = new Map();
    onRequest(client, { n }) {
      if (n > 0) this.votes.set(n, true);
      else this.env.emit({ type: 'is', value: this.votes.size });
    }`);
  const restartAfter = async (n) => (await diagnoseText(text, answers([1, 'restart', n, 0], 'none'))).restart;
  expect((await restartAfter(2)).fields).toEqual([{ name: 'votes', values: ['{1: true}', '{}'] }]);
  expect(await restartAfter(1)).toBeUndefined();
});

it('a crash within a handler shows only the writes before it', async () => {
  const text = nodeWith(`early = 0; late = 0;
    onRequest(client, { n }) {
      if (n === 0) return this.env.emit({ type: 'is', value: this.early + this.late });
      this.early = n;
      this.env.storage.put('n', n);
      this.env.storage.sync();
      this.late = n;
    }`);
  const wrong = { rule: 'answer', text: 'answered', handlers: [], effect: 0 };
  const { restart } = await diagnoseText(text, () => {
    const run = start(1, {
      monitors: [{ step: ({ effects }) => (effects[0]?.type === 'emit' ? wrong : undefined) }],
    });
    run.expectRules('Answers');
    run.crash(0, { afterEffects: 1 });
    run.request(9, 0, { type: 'n', n: 5 });
    run.restart(0);
    run.request(9, 0, { type: 'n', n: 0 });
  });
  expect(restart.fields).toEqual([
    { name: 'early', values: ['5', '0'] },
    { name: 'late', values: ['(not recorded)', '0'] },
  ]);
});

it('a missing put shows the line that sent too early, and no condition', async () => {
  const text = nodeWith(`onRequest(client, { n }) { if (n > 0) this.env.emit({ type: 'is' }); }`);
  expect(await chainOf(text, answers([1], 'none', {}))).toContain('n = 1');
  expect(await chainOf(text, answers([1], 'none', { isUnstored: true }))).toMatch(
    /^in onRequest\n2 │ [^│]*$/,
  );
});
