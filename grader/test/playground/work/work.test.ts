import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { textAt } from '../../../src/playground/work/changes.ts';
import { Work } from '../../../src/playground/work/work.ts';

/** The `localStorage` of one origin. With `failure` set to `removal`, it is like a tab that dies between a write and a removal. */
class Origin {
  items = new Map<string, string>();
  failure: 'full' | 'denied' | 'removal' | undefined;

  get length() {
    return this.items.size;
  }
  key = (index) => [...this.items.keys()][index] ?? null;
  getItem = (key) => this.items.get(key) ?? null;
  setItem(key, value) {
    if (this.failure === 'full') throw new DOMException('', 'QuotaExceededError');
    this.items.set(key, value);
  }
  removeItem(key) {
    if (this.failure === 'removal') throw new Error('failed');
    this.items.delete(key);
  }
  open(exercise = OLD) {
    return new Work(exercise, exercise.site.id, () => {
      if (this.failure === 'denied') throw new DOMException('', 'SecurityError');
      return this;
    });
  }
}

const site = (id, texts, given) => ({
  site: { id },
  folder: 'lab4-paxos',
  starter: Object.entries(texts).map(([path, text]) => ({ path, text })),
  given,
});
const OLD = site('ours', { 'a.ts': 'a1', 'b.ts': 'b1', 'c.ts': 'c1', 'given.ts': 'g1' }, ['given.ts']);
const NEW = site('ours', { 'a.ts': 'a2', 'b.ts': 'b2', 'd.ts': 'd2', 'given.ts': 'g2' }, [
  'given.ts',
  'b.ts',
]);
const OTHER = site('theirs', { 'a.ts': 'a3' }, []);

const type = (work, path, text) =>
  work.save([
    ...work.files.filter((file) => file.path !== path),
    { path, text: (textAt(work.files, path) ?? '') + text },
  ]);
const texts = (work) => Object.fromEntries(work.files.map(({ path, text }) => [path, text]));
const earlier = (work) => work.earlier.map(({ changes }) => changes.map(({ text }) => text).join());

it('loses nothing that was typed, whatever tabs, updates and storage do', () => {
  const step = fc.record({
    tab: fc.nat(2),
    action: fc.constantFrom(
      'type',
      'type',
      'type',
      'sync',
      'reload',
      'startOver',
      'dismiss',
      'restore',
      'fail',
    ),
    path: fc.constantFrom('a.ts', 'b.ts', 'c.ts', 'd.ts', 'own.ts'),
    exercise: fc.constantFrom(OLD, OLD, NEW, NEW, OTHER),
    failure: fc.constantFrom(undefined, undefined, 'full', 'denied', 'removal'),
  });
  const law = fc.property(fc.array(step, { maxLength: 40, size: 'max' }), (steps) => {
    const origin = new Origin();
    const tabs = [OLD, OLD, NEW].map((exercise) => ({ exercise, work: origin.open(exercise) }));
    const contentOf = (work) => JSON.stringify([work.changes, work.earlier]);
    let typed = [];
    for (const [index, { tab, action, path, exercise, failure }] of steps.entries()) {
      const { work, exercise: own } = tabs[tab];
      if (action === 'type' && !own.given.includes(path)) {
        const word = `<${index}>`;
        type(work, path, word);
        expect(textAt(work.files, path)).toContain(word);
        typed.push({ word, work, id: own.site.id, isPromised: false });
      }
      if (action === 'sync') work.sync();
      if (action === 'startOver') work.replace(own.starter);
      if (action === 'dismiss') work.replace(work.files);
      if (action === 'restore' && work.earlier.length > 0) work.restore(work.earlier.at(-1));
      if (action === 'fail') origin.failure = failure;
      if (action === 'reload') {
        // She was warned about these.
        typed = typed.filter((one) => one.isPromised || one.work !== work);
        tabs[tab] = { exercise, work: origin.open(exercise) };
      }

      const copy = Object.assign(new Origin(), { items: new Map(origin.items) });
      const stored = { ours: contentOf(copy.open(NEW)), theirs: contentOf(copy.open(OTHER)) };
      for (const one of typed) one.isPromised ||= !one.work.hasUnsaved;
      const wrong = typed.filter(({ word, work, id, isPromised }) => {
        const isHeld = !isPromised && work.problem !== undefined && contentOf(work).includes(word);
        return (
          !(isHeld || stored[id].includes(word)) || stored[id === 'ours' ? 'theirs' : 'ours'].includes(word)
        );
      });
      expect(wrong.map(({ word }) => word)).toEqual([]);
    }
  });
  fc.assert(law, { seed: 1, numRuns: 200 });
});

describe('one tab', () => {
  it('stores one version, however many edits and reloads there are', () => {
    const origin = new Origin();
    for (const letter of 'xyz') {
      const work = origin.open();
      type(work, 'a.ts', letter);
      type(work, 'own.ts', letter);
    }
    expect(texts(origin.open())).toEqual({
      'a.ts': 'a1xyz',
      'b.ts': 'b1',
      'c.ts': 'c1',
      'given.ts': 'g1',
      'own.ts': 'xyz',
    });
    expect(origin.length).toBe(1);
  });

  it('keeps a version with a file that she deletes, but not with one that she renames', () => {
    const origin = new Origin();
    const work = origin.open();
    type(work, 'own.ts', 'x');
    work.save([...OLD.starter, { path: 'renamed.ts', text: 'x' }]);
    expect(earlier(work)).toEqual([]);
    work.save(OLD.starter);
    expect([origin.open().files, earlier(origin.open())]).toEqual([OLD.starter, ['x']]);
  });

  it('keeps what it replaces, and swaps it back', () => {
    const origin = new Origin();
    const work = origin.open();
    type(work, 'a.ts', 'x');
    work.replace(OLD.starter);
    expect(origin.open().files).toEqual(OLD.starter);
    type(work, 'a.ts', 'y');
    expect(earlier(work)).toEqual(['a1x']);
    work.restore(work.earlier[0]);
    expect([texts(origin.open())['a.ts'], earlier(origin.open())]).toEqual(['a1x', ['a1y']]);
    work.delete(work.earlier[0]);
    expect(origin.length).toBe(1);
  });

  it('stores its code again after storage was cleared', () => {
    const origin = new Origin();
    const work = origin.open();
    type(work, 'a.ts', 'x');
    origin.items.clear();
    work.sync();
    expect(texts(origin.open())['a.ts']).toBe('a1x');
  });
});

describe('two tabs', () => {
  it('follow each other', () => {
    const origin = new Origin();
    const [first, second] = [origin.open(), origin.open()];
    type(first, 'a.ts', 'x');
    second.sync();
    expect([texts(second)['a.ts'], second.isFromOtherTab]).toEqual(['a1x', true]);
    type(second, 'a.ts', 'y');
    first.sync();
    expect([texts(first)['a.ts'], earlier(first)]).toEqual(['a1xy', ['a1x']]);
  });

  it('keep the edit that the later one has not seen', () => {
    const origin = new Origin();
    const [first, second] = [origin.open(), origin.open()];
    type(first, 'a.ts', 'x');
    type(second, 'a.ts', 'y');
    expect([texts(origin.open())['a.ts'], earlier(origin.open())]).toEqual(['a1y', ['a1x']]);
  });
});

describe('an update of the site', () => {
  it('changes the files that she has not changed, and names the others until she dismisses that', () => {
    const origin = new Origin();
    const old = origin.open(OLD);
    type(old, 'a.ts', 'x');
    const work = origin.open(NEW);
    type(work, 'a.ts', 'y');
    expect(texts(work)).toEqual({ 'a.ts': 'a1xy', 'b.ts': 'b2', 'd.ts': 'd2', 'given.ts': 'g2' });
    expect(work.outdated.map(({ path }) => path)).toEqual(['a.ts']);
    work.replace(work.files);
    expect([origin.open(NEW).outdated, work.earlier]).toEqual([[], []]);
  });

  it('gets no old starter code from a tab of the old site', () => {
    const origin = new Origin();
    const old = origin.open(OLD);
    type(origin.open(NEW), 'd.ts', 'x');
    old.sync();
    type(old, 'own.ts', 'y');
    const expected = { 'a.ts': 'a2', 'b.ts': 'b2', 'd.ts': 'd2x', 'given.ts': 'g2', 'own.ts': 'y' };
    expect(texts(origin.open(NEW))).toEqual(expected);
  });

  it('keeps her text of a file that has become a given one', () => {
    const origin = new Origin();
    type(origin.open(OLD), 'b.ts', 'x');
    const work = origin.open(NEW);
    expect([texts(work)['b.ts'], work.outdated.length]).toEqual(['b2', 1]);
    work.replace(work.files);
    expect([work.outdated, earlier(work)]).toEqual([[], ['b1x']]);
  });
});

describe('storage', () => {
  it.each(['full', 'denied'])('is reported as %s before the first edit, and catches up', (failure) => {
    const origin = Object.assign(new Origin(), { failure });
    const work = origin.open();
    work.sync();
    expect([work.problem, work.hasUnsaved]).toEqual([failure, false]);
    type(work, 'a.ts', 'x');
    work.replace(OLD.starter);
    type(work, 'a.ts', 'y');
    expect([work.problem, work.hasUnsaved, earlier(work)]).toEqual([failure, true, ['a1x']]);
    origin.failure = undefined;
    work.sync();
    expect([work.problem, work.hasUnsaved]).toEqual([undefined, false]);
    expect([texts(origin.open())['a.ts'], earlier(origin.open())]).toEqual(['a1y', ['a1x']]);
  });

  it.each([
    ['cut off', (text) => text.slice(0, -5)],
    ['of a later format', (text) => text.replace('lab-work/12', 'lab-work/13')],
    ['outside the folder', (text) => text.replace('a.ts', '../a.ts')],
  ])('keeps a version that is %s', (_, damage) => {
    const origin = new Origin();
    type(origin.open(), 'a.ts', 'x');
    const [[key, text]] = origin.items;
    origin.items.set(key, damage(text));
    const work = origin.open();
    expect(work.files).toEqual(OLD.starter);
    type(work, 'a.ts', 'y');
    work.replace(OLD.starter);
    expect(origin.open().unreadable).toEqual([{ key, text: damage(text) }]);
  });
});
