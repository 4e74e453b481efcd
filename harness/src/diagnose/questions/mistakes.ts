/** Picks from the catalog the mistakes that people make in one line, for exams: a wrong comparison or quorum, a related name, a missing guard, reset or write. */
import type { AnyNode } from 'acorn';
import { changesAt } from '../catalog.ts';
import type { Change, Rewrite } from '../change.ts';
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

/** The catalog's replacements of operators that exams use. */
const CONFUSED_OPERATORS = new Map(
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
  }),
);
const CONFUSED_METHODS = /^(min|max|floor|ceil|some|every)$/;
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
    const edits = changesAt(site, words)
      .flatMap(({ rewrite }) => rewrite ?? [])
      .filter((rewrite) => isPlausible(rewrite, site, before, words, names))
      .map((rewrite) => applied(rewrite, site, before));
    return edits
      .filter((edit) => edit !== undefined)
      .map(({ code, after }): Mistake => {
        const name = `${path}:${line} ${after}`;
        const inSource = { path, line, before, after };
        // The changes of a site share their odds. A removal has its own, or it would be rare for a guard with many changes.
        const odds = after === '' ? 1 : 1 / edits.length;
        return { site, where: 'instead', code, how: '', odds, name, inSource, isCommented };
      });
  });
  return [...new Map(all.map((one) => [one.name, one])).values()];
}

/** Whether a person could make this mistake in `line`, and it would not be obvious. */
function isPlausible(
  { kind, part, text = '' }: Rewrite,
  site: Site,
  line: string,
  words: Vocabulary,
  names: Names,
): boolean {
  const { node, parent } = site;
  switch (kind) {
    case 'operator':
      return isConfusedOperator(site, text, names);
    case 'side':
      // One side of a condition is missing, or a `+ 1` or `- 1`.
      if (node.type === 'LogicalExpression') return node.operator !== '??';
      return (
        node.type === 'BinaryExpression' &&
        part === node.left &&
        /^[-+]1$/.test(node.operator + words.sites.textOf(node.right))
      );
    case 'method':
      return CONFUSED_METHODS.test(text);
    case 'argument':
      return parent.type !== 'BinaryExpression' && !line.startsWith(`${words.sites.textOf(part)} =`);
    case 'boolean':
      return node.type === 'Literal' && /^(Property|AssignmentExpression)$/.test(parent.type);
    case 'name':
      return isConfusedName(site, text, line, words, names);
    case 'removal':
      return isRemovable(site, line);
    case 'count':
    case 'guard':
      return true;
  }
}

function isConfusedName(site: Site, other: string, line: string, words: Vocabulary, names: Names): boolean {
  const { node, parent } = site;
  const kind = kindOf(words.valuesOf(node)[0]);
  if (!isTerm(site) || !['number', 'string'].includes(kind) || Reflect.get(parent, 'shorthand')) return false;
  // If a line repeats the name, as `vrnd: this.vrnd` does, a different name is too easy to spot.
  const isEchoed =
    parent.type !== 'BinaryExpression' &&
    line.split(/[^\w$]+/).filter((one) => one === lastName(node)).length > 1;
  const isSameName = other.split('.').at(-1) === lastName(node);
  return !line.includes(withPrivateNames(other)) && names.isRelated(site, other) && (isSameName || !isEchoed);
}

function isConfusedOperator({ node, parent }: Site, operator: string, names: Names): boolean {
  if (!('left' in node && 'operator' in node)) return false;
  const old = node.operator;
  const sides = [node.left, node.right];
  if (!CONFUSED_OPERATORS.get(old)?.includes(operator)) return false;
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

/** Applies a change to the bundle and to the line of source. Returns undefined unless the line contains the site exactly once. */
function applied(
  { kind, part: { start, end }, text: replacement }: Rewrite,
  { node, text }: Site,
  line: string,
): { readonly code: string; readonly after: string } | undefined {
  if (kind === 'removal') return { code: '', after: '' };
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
