import type { Problem } from './problem.ts';
import { OWN_ASSERT } from './structure/module-substitutes.ts';

/** Errors about a missing name that advise changing a compiler option or installing types. Students can do neither. */
const SETUP_CODES: ReadonlySet<number> = new Set([
  2550, 2580, 2581, 2582, 2583, 2584, 2585, 2591, 2592, 2593, 2812, 2867, 2868,
]);
/** The other errors about a missing name. */
const MISSING_CODES: ReadonlySet<number> = new Set([2304, 2339, 2503, 2551, 2552, 2689, 2693]);
const NEW_REGEXP_FLAG = 1501;
const UNTYPED_PARAMETER = 7006;

/** By name, or by `Type.member`. Node 20 lacks most of them, and the realm lacks the rest. */
const SUBSTITUTES: readonly (readonly [name: RegExp, instead: string])[] = [
  [/^(Object|Map)\.groupBy$/, 'Fill a Map in a loop: `groups.set(key, [...(groups.get(key) ?? []), item])`.'],
  [/^Set\.union$/, 'Write `new Set([...a, ...b])`.'],
  [/^Set\.intersection$/, 'Write `new Set([...a].filter((x) => b.has(x)))`.'],
  [/^Set\.difference$/, 'Write `new Set([...a].filter((x) => !b.has(x)))`.'],
  [/^Set\.symmetricDifference$/, 'Write `new Set([...a, ...b].filter((x) => a.has(x) !== b.has(x)))`.'],
  [/^Set\.isSubsetOf$/, 'Write `[...a].every((x) => b.has(x))`.'],
  [/^Set\.isSupersetOf$/, 'Write `[...b].every((x) => a.has(x))`.'],
  [/^Set\.isDisjointFrom$/, 'Write `[...a].every((x) => !b.has(x))`.'],
  [
    /^(Weak)?Map\.getOrInsert(Computed)?$/,
    'Write `if (!map.has(key)) map.set(key, value)`, and then get it.',
  ],
  [
    /^(?!Async)\w*(Iterator|Generator)\.(map|filter|take|drop|flatMap|reduce|toArray|forEach|some|every|find)$/,
    'Make it an array first, with `[...iterator]`, or use `for (const item of iterator)`.',
  ],
  [/^Iterator$/, 'Use an array, such as `[...items]`, or write a generator with `function*`.'],
  [
    /^Promise\.withResolvers$/,
    'Write `let resolve!: (value: T) => void; const promise = new Promise<T>((done) => { resolve = done; });`.',
  ],
  [/^Promise\.try$/, 'Write `(async () => f())()`.'],
  [/^Array\.fromAsync$/, 'Write `for await (const item of source) items.push(item)`.'],
  [/^Math\.sumPrecise$/, 'Write `numbers.reduce((sum, x) => sum + x, 0)`.'],
  [/^RegExp\.escape$/, 'Search for the text itself, with `includes`, `split` or `replaceAll`.'],
  [/^Error\.isError$/, 'Write `value instanceof Error`.'],
  [/^Error\.captureStackTrace$/, 'Remove the call: a new error already has its stack.'],
  [/^Float16Array$/, 'Use a `Float32Array`.'],
  [/^(Async)?DisposableStack$/, 'Clean up in `try { … } finally { … }`.'],
  [
    /^(TextEncoder|TextDecoder|atob|btoa)$/,
    'Keep the string itself, or convert its characters with `text.charCodeAt(i)` and `String.fromCharCode(code)`.',
  ],
  [/^Buffer$/, 'Use a `Uint8Array`, an array of numbers, or a string.'],
  [/^URL(SearchParams)?$/, 'Parse the text with `split` or a regular expression.'],
  [/^Abort(Controller|Signal)$/, 'Set a boolean field, and test it before each step.'],
  [/^Event(Target|Emitter)$/, 'Keep the listeners in an array, and call them in a loop.'],
  [/^NodeJS$/, 'Remove this type. A timer of `env` needs only its name, which is a `string`.'],
  [/^(module|exports)$/, 'Write `export` before the declaration.'],
  [/^assert$/, OWN_ASSERT],
];

/** The text of a compiler's error, with advice that students can follow. */
export function describeTypeError(code: number, text: string): Pick<Problem, 'message' | 'instead'> {
  const message = `${text} (TS${code})`;
  if (code === NEW_REGEXP_FLAG)
    return {
      message: `This flag isn't available here. (TS${code})`,
      instead: 'Use the flag `u` instead of `v`.',
    };
  if (!SETUP_CODES.has(code) && !MISSING_CODES.has(code)) return { message };
  const name = missingName(text);
  const instead = SUBSTITUTES.find(([pattern]) => pattern.test(name))?.[1];
  if (instead === undefined && !SETUP_CODES.has(code)) return { message };
  return {
    message: `\`${name}\` isn't available here. (TS${code})`,
    instead:
      instead ?? 'Check its spelling, or write it yourself. The labs use the standard library of ES2023.',
  };
}

/** Such as `TextEncoder` or `Set.union`. The native compiler has no API, so only its text has the name. */
function missingName(text: string): string {
  const [, name = '', type] = /'([^']*)'(?: does not exist on type '(\w+))?/.exec(text) ?? [];
  return type === undefined ? name : `${type.replace(/^Readonly(?=\w)|(?<=\w)Constructor$/, '')}.${name}`;
}

/** The callback of a missing function has no types either. Adding them wouldn't help. */
export function withoutConsequences(problems: readonly Problem[]): readonly Problem[] {
  const lineOf = ({ path, line }: Problem): string => `${path}:${line}`;
  const advised = new Set(problems.filter(({ instead }) => instead !== undefined).map(lineOf));
  return problems.filter((problem) => problem.code !== UNTYPED_PARAMETER || !advised.has(lineOf(problem)));
}
