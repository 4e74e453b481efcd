/** What a reload does to unsaved text. `term/pages/tabs.guard-isolated.test.ts` has the cases that need a browser. */
import { beforeEach, expect, it, vi } from 'vitest';

class TextArea {
  readonly name = 'note';
  value: string;
  constructor(readonly defaultValue: string) {
    this.value = defaultValue;
  }
  closest = () => null;
}

vi.stubGlobal('location', { pathname: '/page.html' });
const { keepTyped, restoreTyped } = await import('../../../../src/feedback/viewer/page/browser/typed.ts');

beforeEach(() => {
  const storage = new Map<string, string>();
  vi.stubGlobal('sessionStorage', { getItem: storage.get.bind(storage), setItem: storage.set.bind(storage) });
  vi.stubGlobal('HTMLTextAreaElement', TextArea);
  vi.stubGlobal('HTMLSelectElement', class {});
});

/** A page with one form for each saved text. The forms are alike. */
function load(...saved: string[]): TextArea[] {
  const texts = saved.map((text) => new TextArea(text));
  const forms = texts.map((text) => ({
    querySelectorAll: (selector: string) => (selector.includes('textarea') ? [text] : []),
  }));
  vi.stubGlobal('document', { querySelectorAll: () => forms });
  restoreTyped();
  return texts;
}

it('puts each text back into its own form, if a page has the same form twice', () => {
  const [first, second] = load('', '');
  first.value = 'one';
  second.value = 'two';
  keepTyped();
  expect(load('', '').map(({ value }) => value)).toEqual(['one', 'two']);
});

it.each([
  ['', 'prepared', 'not prepared', 'not prepared\nprepared'],
  ['Q1: wrong', 'Q1: wrong 2', 'Q1: wrong, Q2: right', 'Q1: wrong, Q2: right\n2'],
  ['', 'good', 'good', 'good'],
  ['', 'good', 'good work', 'good work'],
])('joins %j, edited to %j, with the %j that is saved by now', (base, typed, saved, expected) => {
  load(base)[0].value = typed;
  keepTyped();
  expect(load(saved)[0].value).toBe(expected);
});
