/** The mistakes that people make in one line: a wrong comparison or quorum, a related name, a missing guard, reset or write. */
import type { AnyNode } from 'acorn';
import type { Change } from '../change.ts';
import { lastName, withPrivateNames } from '../graph/syntax.ts';
import type { LineChange } from '../records.ts';
import { type Site, type Sites, statementsOf } from '../sites.ts';
import { isTerm, kindOf, likeness, type Vocabulary } from '../vocabulary.ts';

export type Mistake = Change & {
  readonly name: string;
  readonly inSource: LineChange;
  /** Whether the line has a comment on it or above it, which may give away the correct code. */
  readonly isCommented: boolean;
};

/** A small edit that replaces a part of a site with a text. Without a text, it replaces the whole site with that part. */
type Slip = readonly [part: Pick<AnyNode, 'start' | 'end'>, text?: string];

const CONFUSED = new Map(
  Object.entries({
    '<': ['<=', '!==', '>'],
    '>': ['>=', '!==', '<'],
    '<=': ['<', '==='],
    '>=': ['>', '==='],
    '===': ['<=', '>='],
    '!==': ['<', '>', '==='],
    '&&': ['||'],
    '||': ['&&'],
    '+=': ['='],
    '??=': ['='],
    min: ['max'],
    max: ['min'],
    floor: ['ceil'],
    ceil: ['floor'],
    some: ['every'],
    every: ['some'],
  }),
);
/** Lines that only pass something on. It is obvious why they are needed, so they are never removed. */
const OBVIOUS = [
  /\b(send|broadcast|emit|announce\w*|notify\w*|super|subscribe|on[A-Z]\w*|handle\w*)\(/,
  /^this\.#?(?<field>\w+) = \k<field>;$/,
];
/** An exit on a line of its own, which is the body of a guard that spans several lines. */
const EXIT = /^(return( void 0)?|continue);$/;
/** Two names count as similar if they are at least as alike as `delay` and `delta`. */
const MIN_LIKENESS = 0.4;
const DISPATCH = /\b(name|type) [!=]==? /;

export function isRemoval({ inSource }: Mistake): boolean {
  return removesLine(inSource);
}

export function removesLine({ after }: LineChange): boolean {
  return after === '';
}

/** The mistakes that can be made at the `wanted` sites. `sources` has the student's files, by path. */
export function mistakesAt(
  wanted: readonly Site[],
  words: Vocabulary,
  sources: Readonly<Record<string, string>>,
): readonly Mistake[] {
  const names = new Names(words.sites);
  const lines = new Map(Object.entries(sources).map(([path, text]) => [path, text.split(/\r\n?|\n/)]));
  const all = wanted.flatMap((site) => {
    const { path, line } = site;
    const before = lines.get(path)?.[line - 1]?.trim() ?? '';
    if (DISPATCH.test(site.text)) return [];
    const isCommented = /\/[/*]/.test(before) || /^\s*\/\/|\*\/\s*$/.test(lines.get(path)?.[line - 2] ?? '');
    const edits = [...slipsAt(site, before, words, names)].map((slip) => applied(slip, site, before));
    if (isRemovable(site, before)) edits.push({ code: '', after: '' });
    return edits
      .filter((edit) => edit !== undefined)
      .map(({ code, after }): Mistake => {
        const name = `${path}:${line} ${after}`;
        const inSource = { path, line, before, after };
        // The slips of a site share their odds. A removal has its own, or it would be rare for a guard with many slips.
        const odds = after === '' ? 1 : 1 / edits.length;
        return { site, where: 'instead', code, how: '', odds, name, inSource, isCommented };
      });
  });
  return [...new Map(all.map((one) => [one.name, one])).values()];
}

function* slipsAt(site: Site, line: string, words: Vocabulary, names: Names): Generator<Slip> {
  const { node, parent } = site;
  yield* operatorSlips(site, words, names);
  yield* callSlips(site, line, words.sites);
  const isBoolean = node.type === 'Literal' && typeof node.value === 'boolean';
  if (isBoolean && /^(Property|AssignmentExpression)$/.test(parent.type)) yield [node, String(!node.value)];
  if (node.type === 'IfStatement' && !node.alternate && node.consequent.type === 'ExpressionStatement')
    yield [node.consequent];
  yield* nameSlips(site, line, words, names);
}

/** Confuses an operator, drops one side of a condition, forgets a `+ 1` or `- 1`, or counts instead of adding. */
function* operatorSlips(site: Site, words: Vocabulary, names: Names): Generator<Slip> {
  const { node } = site;
  if (!('left' in node && 'operator' in node)) return;
  const { left, right, operator } = node;
  const start = left.end + words.sites.textOf({ start: left.end, end: right.start }).indexOf(operator);
  for (const other of CONFUSED.get(operator) ?? [])
    if (isPlausible(site, other, [left, right], names))
      yield [{ start, end: start + operator.length }, other];
  if (operator === '&&' || operator === '||') yield* [[left], [right]];
  if (/^[-+]$/.test(operator) && words.sites.textOf(right) === '1') yield [left];
  const isNumber = typeof words.valuesOf(node)[0] === 'number';
  if (operator === '+=' && right.type !== 'Literal' && isNumber) yield [right, '1'];
}

/** Confuses a method, or replaces `Math.min` or `Math.max` with one of its arguments. */
function* callSlips({ node, parent, text }: Site, line: string, sites: Sites): Generator<Slip> {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return;
  for (const other of CONFUSED.get(lastName(node) ?? '') ?? []) yield [node.callee.property, other];
  if (!/^Math\.m(in|ax)\(/.test(text) || parent.type === 'BinaryExpression') return;
  for (const one of node.arguments)
    if (one.type !== 'SpreadElement' && !line.startsWith(`${sites.textOf(one)} =`)) yield [one];
}

/** Replaces a variable or a field with a related one. */
function* nameSlips(site: Site, line: string, words: Vocabulary, names: Names): Generator<Slip> {
  const { node, parent } = site;
  const kind = kindOf(words.valuesOf(node)[0]);
  if (!isTerm(site) || !['number', 'string'].includes(kind) || Reflect.get(parent, 'shorthand')) return;
  // If a line repeats the name, as `vrnd: this.vrnd` does, a different name is too easy to spot.
  const isEchoed =
    parent.type !== 'BinaryExpression' &&
    line.split(/[^\w$]+/).filter((one) => one === lastName(node)).length > 1;
  for (const { text: other } of words.termsAt(site, kind)) {
    const isSameName = other.split('.').at(-1) === lastName(node);
    if (!line.includes(withPrivateNames(other)) && names.isRelated(site, other) && (isSameName || !isEchoed))
      yield [node, other];
  }
}

function isPlausible(
  { node, parent }: Site,
  operator: string,
  sides: readonly AnyNode[],
  names: Names,
): boolean {
  const old: string = Reflect.get(node, 'operator');
  // Inverting `!==` is plausible only in a callback, such as a filter. The loop counter turns a callback's body into a sequence.
  if (old === '!==' && operator === '===') return parent.type === 'SequenceExpression';
  // Nobody compares ids or texts by size, mixes `&&` and `||` without parentheses, or turns the bound of a loop around.
  if (old.endsWith('==')) return sides.every((one) => names.isOrdered(one));
  if (node.type === 'LogicalExpression') return [parent, ...sides].every(({ type }) => type !== node.type);
  const isBound =
    /^(For|While|DoWhile)Statement$/.test(parent.type) || sides.some(({ type }) => type === 'Literal');
  return !isBound || node.type !== 'BinaryExpression' || old[0] === operator[0];
}

/** Which names the student's code uses together, and which it compares by size. */
class Names {
  readonly #sites: Sites;
  /** Pairs of names that the code compares with each other, or assigns to each other. */
  readonly #pairs = new Set<string>();
  readonly #ordered = new Set<string | undefined>();

  constructor(sites: Sites) {
    this.#sites = sites;
    for (const { node } of sites.all) {
      if (!('left' in node && 'operator' in node && /^[<>=!]/.test(node.operator))) continue;
      const a = lastName(node.left);
      const b = lastName(node.right);
      this.#pairs.add(`${a} ${b}`).add(`${b} ${a}`);
      if (/^[<>]/.test(node.operator)) this.#ordered.add(a).add(b);
    }
  }

  isOrdered(node: AnyNode): boolean {
    return /^(size|length)$/.test(lastName(node) ?? '') || this.#ordered.has(lastName(node) ?? '');
  }

  /** Whether a term is used nearby, for the same kind of thing as a site. */
  isRelated({ node, fn, owner }: Site, term: string): boolean {
    const isNear = (one: Site): boolean => (term.startsWith('this.') ? one.owner === owner : one.fn === fn);
    const a = lastName(node) ?? '';
    const b = term.split('.').at(-1) ?? '';
    return (
      this.#pairs.has(`${a} ${b}`) &&
      ((this.#ordered.has(a) && this.#ordered.has(b)) || likeness(a, b) >= MIN_LIKENESS) &&
      this.#sites.all.some((one) => one.text === term && isNear(one))
    );
  }
}

function isRemovable({ node, parent, fn, isEntry, text }: Site, line: string): boolean {
  // A function's name gives away why its only statement is needed. The loop counter adds one statement to each body.
  const isWholeBody =
    fn !== undefined && Reflect.get(fn, 'body') === parent && statementsOf(parent).length <= 2;
  return (
    !isEntry &&
    !isWholeBody &&
    (/^(If|Expression)Statement$/.test(node.type) || EXIT.test(text)) &&
    // The statement must fill its line. A loop on the same line is removed with it, because it does nothing without its body.
    new RegExp(`^(for \\(.*\\) )?${patternOf(text)}(//.*)?$`).test(line) &&
    !OBVIOUS.some((pattern) => pattern.test(line))
  );
}

/** Applies a slip to the bundle and to the line of source. Returns undefined unless the line contains the site exactly once. */
function applied(
  [{ start, end }, replacement]: Slip,
  { node, text }: Site,
  line: string,
): { readonly code: string; readonly after: string } | undefined {
  const pieces = [0, start - node.start, end - node.start].map((at, i, all) => text.slice(at, all[i + 1]));
  const joined = ([head = '', part = '', tail = '']: readonly string[], put: string | undefined): string =>
    put === undefined ? part.trimEnd() : head + part.replace(/.*\S/, () => put) + tail;
  const pattern = `(?<![\\w$#.])${pieces.map((one) => `(${patternOf(one)})`).join('')}(?<! )(?![\\w$.])`;
  const [match, other] = line.matchAll(new RegExp(pattern, 'g'));
  if (match === undefined || other !== undefined) return undefined;
  const changed = joined(match.slice(1), replacement && withPrivateNames(replacement));
  const after = line.slice(0, match.index) + changed + line.slice(match.index + match[0].length);
  return { code: joined(pieces, replacement), after };
}

/**
 * A pattern that matches the source of a piece of bundled code. Bundling changes quotes and spaces, numbers names, makes private names
 * public, and drops non-null assertions. It also marks pure calls, and adds the loop counter to callbacks.
 */
function patternOf(code: string): string {
  const plain = code
    .replaceAll('/* @__PURE__ */ ', '')
    .replace(/=> \([\w$]+\.call\([^()]*\), ?((?:[^()]|\([^()]*\))*)\)/g, '=> $1');
  const tokens =
    withPrivateNames(plain)
      .replaceAll('void 0', 'undefined')
      .match(/\w+|\S/g) ?? [];
  return tokens
    .map((token) => {
      if (/\w/.test(token)) return `${token.replace(/(?<=\D)\d+$/, '\\d*')}(?:!(?!=))? *`;
      return `${{ '"': `["']`, ';': ';?', ')': '\\)(?:!(?!=))?', ']': '\\](?:!(?!=))?' }[token] ?? `\\${token}`} *`;
    })
    .join('');
}
