/** Changes of one line that a student could have typed. */
import type { Change } from '../change.ts';
import { expressionChanges } from '../expression-changes.ts';
import type { LineChange, PlantRequest } from '../records.ts';
import { sample } from '../sample.ts';
import { type Site, statementsOf } from '../sites.ts';
import type { Vocabulary } from '../vocabulary.ts';

const MAX_CHANGES_OF_LINE = 4;
/** It is obvious why these are needed. */
const OBVIOUS = [
  /\b(send|broadcast|emit|setTimer|super|subscribe|on[A-Z]\w*|handle\w*)\(/,
  /^this\.#?\w+\(/,
  /^this\.#?(?<field>\w+) = \k<field>;$/,
  // It passes an event on.
  /\b(name|type) ===? /,
];

export type Candidate = Change & { readonly name: string; readonly inSource: LineChange };

/** In the order in which to try them: files take turns. */
export function typedChanges(
  sites: readonly Site[],
  words: Vocabulary,
  request: PlantRequest,
): readonly Candidate[] {
  const all = sites.flatMap((site) => {
    const source = request.sources[site.path] ?? '';
    const line = source.split(/\r\n?|\n/, site.line)[site.line - 1]?.trim() ?? '';
    const changes = site.isStatement ? removalOf(site) : expressionChanges(site, words);
    return changes.flatMap((change) => candidateOf(change, line, source));
  });
  return inOrder(all, request);
}

function removalOf(site: Site): Change[] {
  const isGuard = site.node.type === 'IfStatement';
  const isOptional =
    !site.isEntry &&
    statementsOf(site.parent).length > 0 &&
    (isGuard || site.node.type === 'ExpressionStatement');
  return isOptional ? [{ site, where: 'instead', code: '', how: '', odds: isGuard ? 3 : 1 }] : [];
}

function candidateOf(change: Change, before: string, source: string): Candidate[] {
  const { path, line, isStatement } = change.site;
  const after = isStatement ? (isRemovable(before) ? '' : undefined) : swapped(before, change);
  // The bundler renames some variables.
  if (
    after === undefined ||
    after.match(/[\w$]+/g)?.some((word) => /\D\d+$/.test(word) && !source.includes(word))
  )
    return [];
  return [{ ...change, name: `${path}:${line} ${after}`, inSource: { path, line, before, after } }];
}

function isRemovable(line: string): boolean {
  return /^[^{}]*(\{.*\}.*)?;$/.test(line) && !OBVIOUS.some((pattern) => pattern.test(line));
}

/** Undefined unless the line has the word exactly once. */
function swapped(line: string, { swap, site }: Change): string | undefined {
  if (swap === undefined || !line.includes(swap[0])) return undefined;
  const [before, after] = swap;
  // Such as `a < a`, or the storage for a message, which anyone would spot.
  if ((/^\D\w/.test(after) && line.includes(after)) || /\b(env|storage)$/.test(after)) return undefined;
  const word = before.replace(/[^\w ]/g, '\\$&');
  const pattern = new RegExp(
    /\w/.test(before) ? `(?<![\\w$#])${word}(?![\\w$.:])` : `(?<= )${word}(?= |$)`,
    'g',
  );
  const key = site.parent.type === 'Property' && site.parent.shorthand ? `${before}: ` : '';
  return line.match(pattern)?.length === 1 ? line.replace(pattern, () => key + after) : undefined;
}

function inOrder(all: readonly Candidate[], { seed, avoid }: PlantRequest): readonly Candidate[] {
  const counts = new Map<string, number>();
  const next = (...key: readonly unknown[]): number => {
    counts.set(key.join(), (counts.get(key.join()) ?? 0) + 1);
    return counts.get(key.join()) ?? 0;
  };
  return sample([...new Map(all.map((one) => [one.name, one])).values()], seed)
    .filter(({ site: { path, line, isStatement } }) => next(path, isStatement, line) <= MAX_CHANGES_OF_LINE)
    .map((one) => ({
      ...one,
      turn: avoid.includes(one.inSource.before)
        ? Number.MAX_SAFE_INTEGER
        : next(one.site.path, one.site.isStatement),
    }))
    .sort((a, b) => a.turn - b.turn);
}
