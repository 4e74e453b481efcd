/** Converts decisions that earlier versions stored in other words: keys of `confirmations.csv`, and lines of `declined-rules.jsonl`. */

/** Versions 4 and 5 stored the first four about the work of a resit. */
const MERGED_KINDS: ReadonlyMap<string, string> = new Map([
  ['provisional', 'unofficial'],
  ['public-only', 'unofficial'],
  ['no-jail', 'unofficial'],
  ['other-rules', 'other-conditions'],
  ['incomplete-upload', 'overlooked-work'],
]);

export function upgradeKey(key: string): string {
  return key.replace(/^\S+/, (kind) => MERGED_KINDS.get(kind) ?? kind);
}

/** Staff kept the work that counts against a whole class of other work. Commits may be cut to 12 characters. */
export interface KeptWork {
  readonly against: 'punctual' | 'earlier' | 'same-code' | 'up-to-named' | 'without-favor';
  /** The commit that counted. Undefined if the decision holds for any. */
  readonly kept?: string | undefined;
  /** The commit or the favor that staff were asked about. */
  readonly named?: string | undefined;
  readonly isUngraded?: true;
}

/** Up to version 5, each of these classes had its own key, without points or terms. */
export function keptWorkIn(key: string): KeptWork | undefined {
  const [kind, ...words] = key.split(' ');
  const [subject, start, last] = [words.join(' '), words.slice(0, -1).join(' '), words.at(-1)];
  switch (kind) {
    case 'punctual-not-graded':
      return { against: 'punctual', kept: subject, isUngraded: true };
    case 'worse-late-version':
      return { against: 'punctual', kept: subject };
    case 'unequal-points':
      return { against: 'same-code', kept: subject };
    case 'outdated-choice':
      return { against: 'up-to-named', named: subject };
    case 'costly-favor':
      return { against: 'without-favor', kept: last, named: start };
    case 'late-failure':
      return {
        against: 'earlier',
        kept: start,
        ...(last === 'ungraded' ? { isUngraded: true } : { named: last }),
      };
    default:
      return undefined;
  }
}

/** Version 8 left out the default of `searchFactor`. */
export function upgradeDeclinedRule(line: string): string {
  return line
    .replace(/^(\{"path":\["searchFactor"\]),"to"/, '$1,"from":10,"to"')
    .replace(/^(\{"path":\["searchFactor"\],"from":[^,]+)\}$/, '$1,"to":10}');
}
