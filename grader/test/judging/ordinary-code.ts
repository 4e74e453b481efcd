/** TypeScript features that a solution may use. Each text is a module. Its function `holds` returns true if the feature works. */
export const LANGUAGE: Readonly<Record<string, string>> = {
  'text that looks like HTML comments': `export const holds = () => 'a --> b <!-- c'.length === 14 && \`\${1} --> 2\` === '1 --> 2';`,
  'text that looks like code': `export const holds = () => ['import (x)', 'import("x")', 'eval (1)', "eval('1')"].join('').length === 38;`,
  'comments that look like code': `/** --> import('x') <!-- eval(1) */
    export class Notes {
      /** --> import (this) and eval (that) <!-- */
      text = 'x'; // import(y) -->
    }
    export const holds = () => new Notes().text === 'x';`,
  'methods named import and eval': `class Reader { import(x: number) { return x; } eval(x: number) { return this.import(x); } }
    const plain = { import(x: number) { return x; } };
    export const holds = () => new Reader().eval(1) + plain.import(2) === 3;`,
  'names that end with import or eval': `class Reader { #import(x: number) { return x; } #eval(x: number) { return this.#import(x); } run() { return this.#eval(1); } }
    const $eval = (x: number) => x; export const holds = () => new Reader().run() + $eval(1) === 2;`,
  'an empty HTML comment': `export const holds = () => /[<!-->]/.test('<') && '<!-->'.length + '<!--->'.length === 11;`,
  'regular expressions with the flag g in exports and static fields': `export const SPACES = /\\s+/g; export class Line { static readonly WORD = /\\w+/g; }
    export const holds = () => 'a  b'.replace(SPACES, '') === 'ab' && 'a b'.match(Line.WORD)?.length === 2;`,
  'methods that are bound in the constructor': `export class Greeter { greeting = 'a'; constructor() { this.greet = this.greet.bind(this); } greet() { return this.greeting; } }
    export const holds = () => { const { greet } = new Greeter(); return greet() === 'a'; };`,
  'regular expressions': `const LINE = /^(?<key>\\w+)\\s*-->\\s*(?<value>import(?:ed)?|eval(?:uated)?)$/u;
    export const holds = () => LINE.exec('a --> imported')?.groups?.['value'] === 'imported' && 'aXbX'.replaceAll(/x/gi, '') === 'ab';`,
  '#private fields and methods': `class Counter { #count = 0; static #made = 0; constructor() { Counter.prototype; this.#add(2); }
      #add(n: number) { this.#count += n; } get value() { return this.#count; } is(o: object) { return #count in o; } }
    export const holds = () => { const c = new Counter(); return c.value === 2 && c.is(c) && !c.is({}); };`,
  'private names in a class and its subclass': `class Base { #id = 1; base() { return this.#id; } }
    class Sub extends Base { #id = 2; sub() { return this.#id; } }
    export const holds = () => new Sub().base() === 1 && new Sub().sub() === 2;`,
  'private names in mixins': `type Made = new (...args: any[]) => object;
    const WithId = <B extends Made>(Base: B) => { class Id extends Base { #n = 1; id() { return this.#n; } } return Id; };
    const WithAge = <B extends Made>(Base: B) => { class Age extends Base { #n = 2; age() { return this.#n; } } return Age; };
    export const holds = () => { const one = new (WithId(WithAge(Object)))(); return one.id() === 1 && one.age() === 2; };`,
  'errors named after their class': `export class NotLocked extends Error { override name = NotLocked.name; }
    export class Late extends Error { constructor(m: string) { super(m); this.name = new.target.name; } static of() { return new Late('x'); } }
    export const holds = () => String(new NotLocked('x')) === 'NotLocked: x' && String(Late.of()) === 'Late: x';`,
  'arrow functions in fields': `class Greeter { name = 'a'; greet = () => this.name; handlers = new Map([['greet', () => this.greet()]]); }
    export const holds = () => new Greeter().handlers.get('greet')?.() === 'a';`,
  'classes that extend Map, Set and Array': `class Bag extends Map<string, number> { sum() { return [...this.values()].reduce((a, b) => a + b, 0); } }
    class Ids extends Set<number> {} class Stack extends Array<number> { top() { return this.at(-1); } }
    export const holds = () => new Bag([['a', 1], ['b', 2]]).sum() === 3 && new Ids([1, 1]).size === 1 && Stack.from([1, 2]).length === 2;`,
  'getters and setters in object literals': `const box = { n: 1, get double() { return 2 * this.n; }, set double(x) { this.n = x / 2; } };
    export const holds = () => box.double === 2;`,
  'accessor fields': `class Point { accessor x = 1; } export const holds = () => { const p = new Point(); p.x++; return p.x === 2; };`,
  'constants of any kind at module level': `let limit = 3; var names = ['a', 'b']; const ORDER: Readonly<Record<string, number>> = { a: 1, b: 2 };
    const SEEN: ReadonlySet<string> = new Set(names); const ROT = Object.freeze(Object.fromEntries(names.map((n, i) => [n, i])));
    class Limits { static readonly STEPS = [1, 2, 3]; static max = 9; }
    export const holds = () => limit === 3 && ORDER['b'] === 2 && SEEN.has('a') && ROT['b'] === 1 && Limits.STEPS.length + Limits.max === 12;`,
  'tables that are filled at module level': `const squares = new Map<number, number>(); for (let i = 0; i < 10; i++) squares.set(i, i * i);
    export const holds = () => squares.get(9) === 81;`,
  enums: `enum Phase { Idle, Busy = 5, Done } const enum Bit { A = 1 << 0, B = 1 << 1 } enum Kind { A = 'a' }
    export const holds = () => Phase.Done === 6 && Phase[0] === 'Idle' && (Bit.A | Bit.B) === 3 && Kind.A === 'a';`,
  namespaces: `namespace Rounds { export const FIRST = 1; export const next = (r: number) => r + FIRST; } export const holds = () => Rounds.next(1) === 2;`,
  'generators and iterators': `function* count(n: number) { for (let i = 0; i < n; i++) yield i; }
    class Range { constructor(private readonly n: number) {} *[Symbol.iterator]() { yield* count(this.n); } }
    export const holds = () => [...new Range(3)].join() === '0,1,2' && Math.max(...count(4)) === 3;`,
  'abstract classes and generics': `abstract class Shape<T extends { readonly id: number }> { abstract area(): number; describe(x: T) { return x.id + this.area(); } }
    class Square extends Shape<{ id: number }> { area() { return 4; } } export const holds = () => new Square().describe({ id: 1 }) === 5;`,
  mixins: `type Made<T> = new (...args: any[]) => T;
    const Named = <B extends Made<object>>(Base: B) => class extends Base { label = 'x'; };
    class Plain { n = 1; } export const holds = () => { const m = new (Named(Plain))(); return m.label === 'x' && m.n === 1; };`,
  'parameter properties and overloads': `class Pair { constructor(readonly a: number, protected b = 2) {} sum(): number; sum(x: string): string;
      sum(x?: string): number | string { return x ?? this.a + this.b; } } export const holds = () => new Pair(1).sum() === 3;`,
  'static blocks and static methods': `class Config { static readonly table: Record<string, number> = {}; static { Config.table['a'] = 1; } static of() { return new Config(); } }
    export const holds = () => Config.table['a'] === 1 && Config.of() instanceof Config;`,
  symbols: `const NONE = Symbol('none'); const pick = (x: unknown) => (x === NONE ? 0 : 1); export const holds = () => pick(NONE) === 0 && NONE.description === 'none';`,
  'BigInt and number formats': `export const holds = () => 2n ** 64n === 18_446_744_073_709_551_616n && 0xff === 255 && (1234.5).toFixed(2) === '1234.50' && (7).toString(2) === '111';`,
  'destructuring, spread and defaults': `const f = ({ a = 1, ...rest }: { a?: number; b: number }, [x, , y = 3]: number[] = [1]) => a + rest.b + (x ?? 0) + y;
    export const holds = () => f({ b: 2 }) === 7 && { ...{ a: 1 }, b: 2 }.a === 1;`,
  'optional chaining and assignment operators': `export const holds = () => { const o: { a?: { b: number[] }; n?: number } = {}; o.n ??= 1; o.n &&= 2; o.n ||= 3; return o.a?.b?.[0] === undefined && o.n === 2; };`,
  'labels, switch and do-while': `export const holds = () => { let n = 0; outer: for (;;) { do { n++; if (n > 3) break outer; } while (true); } switch (n) { case 4: return true; default: return false; } };`,
  'while (n --> 0)': `export const holds = () => { let n = 3; let sum = 0; while (n --> 0) sum += n; return sum === 3; };`,
  'satisfies, as const and type guards': `const MODES = ['a', 'b'] as const; type Mode = (typeof MODES)[number]; const isMode = (x: string): x is Mode => (MODES as readonly string[]).includes(x);
    const table = { a: 1, b: 2 } satisfies Record<Mode, number>; export const holds = () => isMode('a') && table.b === 2;`,
  'ignored type errors': `export const holds = () => { // @ts-expect-error
      const x: string = 1; /* @ts-ignore */ const y: string = 2; return Number(x) + Number(y) === 3; };`,
  'structuredClone and JSON': `export const holds = () => { const a = { m: new Map([[1, [2]]]) }; const b = structuredClone(a); b.m.get(1)?.push(3); return a.m.get(1)?.length === 1 && JSON.parse(JSON.stringify({ x: [1] })).x[0] === 1; };`,
  'all of console': `export const holds = () => { console.log('%s', 1); console.table([{ a: 1 }]); console.group('g'); console.error(new Map()); console.groupEnd(); console.assert(true); console.dir({}); console.time(); console.timeLog(); console.timeEnd(); console.count('a'); console.countReset('a'); console.clear(); return true; };`,
  'tagged templates': `const sql = (s: TemplateStringsArray, ...v: unknown[]) => s.raw.join('?') + v.length; export const holds = () => sql\`a\${1}\\n-->\${2}\` === 'a?\\\\n-->?2' && String.raw\`\\d\` === '\\\\d';`,
  'names in other alphabets': `const größe = 3; class Änderung { π = 3.14; 数 = größe; } export const holds = () => new Änderung().数 === 3;`,
  'new methods of arrays': `export const holds = () => [3, 1].toSorted((a, b) => a - b)[0] === 1 && [1, 2].findLast((x) => x > 0) === 2 && [1].with(0, 2)[0] === 2 && Object.hasOwn({ a: 1 }, 'a');`,
  'WeakMap and WeakSet': `const ages = new WeakMap<object, number>();
    export const holds = () => { const key = {}; ages.set(key, 1); return ages.get(key) === 1 && new WeakSet([key]).has(key); };`,
  decorators: `const doubled = (method: () => number, _context: ClassMethodDecoratorContext) => () => 2 * method();
    class Sum { @doubled total() { return 1; } } export const holds = () => new Sum().total() === 2;`,
  'arrays of floats': `export const holds = () => new Float64Array([0.1])[0] === 0.1 && Float32Array.of(0.5)[0] === 0.5;`,
  using: `export const holds = () => { let n = 0; { using _guard = { [Symbol.dispose]() { n *= 2; } }; n++; } return n === 2; };`,
  closures: `const counter = () => { let n = 0; return { next: () => ++n }; }; export const holds = () => { const c = counter(); c.next(); return c.next() === 2; };`,
};

/** The texts of files by path. */
export type Files = Readonly<Record<string, string>>;

const HOLDS = 'export const holds = () => true;';

/** Ways to arrange files. `feature.ts` is the file that the solution imports. */
export const LAYOUT: Readonly<Record<string, Files>> = {
  'a folder with index.ts': {
    'feature.ts': "export * from './lib';",
    'lib/index.ts': "export { holds } from './holds';",
    'lib/holds.ts': HOLDS,
  },
  'a cycle through a type that is imported without `type`': {
    'feature.ts': "import { DELAY } from './shared';\nexport { holds } from './owner';\nvoid DELAY;",
    'shared.ts': "import { Owner } from './owner';\nexport const DELAY = 2;\nexport type Owners = Owner[];",
    'owner.ts':
      "import { DELAY } from './shared';\nexport class Owner {}\nconst LIMIT = 2 * DELAY;\nexport const holds = () => LIMIT === 4;",
  },
  'index.ts imported as a dot': {
    'feature.ts': "export { holds } from './lib/part';",
    'lib/part.ts': "import { holds } from '.';\nexport { holds };",
    'lib/index.ts': HOLDS,
  },
  'imports with .js and without extension': {
    'feature.ts':
      "import { holds as a } from './a.js';\nimport b from './b';\nexport const holds = () => a() && b();",
    'a.ts': HOLDS,
    'b.ts': 'export default () => true;',
  },
  'files that import each other': {
    'feature.ts':
      "import { one } from './one.ts';\nexport const two = () => 2;\nexport const holds = () => one() === 3;",
    'one.ts': "import { two } from './feature.ts';\nexport const one = () => 1 + two();",
  },
  'declarations in a .d.ts file': {
    'feature.ts': "import type { Flag } from './types';\nexport const holds = (): Flag => true;",
    'types.d.ts': 'export type Flag = boolean;',
  },
  'a scratch file that does not compile': {
    'feature.ts': HOLDS,
    'scratch.ts': 'const = 1;',
    'old/acceptor.ts': "import { gone } from './gone.ts';\nconst x: string = gone;",
  },
  'a scratch file with other imports': {
    'feature.ts': HOLDS,
    'try.ts': "import { readFileSync } from 'node:fs';\nsetTimeout(() => console.log(readFileSync('x')), 1);",
  },
  'tests and notes beside the code': {
    'feature.ts': HOLDS,
    'feature.test.ts': "import { test } from 'vitest';\ntest('x', () => {});",
    'notes.md': '# Notes',
    'data.json': '{}',
  },
  'a byte order mark and CRLF': { 'feature.ts': `\uFEFF// one\r\n${HOLDS}\r\n` },
  'spaces, capitals and umlauts in names': {
    'feature.ts': "export { holds } from './My Files/Größe.ts';",
    'My Files/Größe.ts': HOLDS,
  },
};
