/** Judges the repair of a bug, planted or the student's own: it is right if it ends the failure, and does no worse than the unchanged code. */
import { isDeepStrictEqual } from 'node:util';
import type { SourceFile } from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../../course/catalogue.ts';
import { modeOf } from '../../../course/mode-of.ts';
import { canRunRepair } from '../../../feedback/questions/about-code.ts';
import type { Question } from '../../../feedback/questions/question.ts';
import { withSandbox } from '../../../jail/open.ts';
import type { Sandbox } from '../../../jail/sandbox.ts';
import { isPublicFailure } from '../../../judging/points/limit.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { formatCount } from '../../../plain-text.ts';
import type { WantedComparison } from '../repair/comparison.ts';
import { askSandbox } from '../runs.ts';

export interface Verdict {
  readonly verdict: string;
  /** Undefined until it is known. */
  readonly isRight?: boolean | undefined;
}

interface Repair {
  readonly lab: Lab;
  readonly files: readonly SourceFile[];
  /** The same files, as they were graded. */
  readonly unchanged: readonly SourceFile[];
  readonly question: Pick<Question, 'kind' | 'subject' | 'run'>;
  /** The result of the student's unchanged code, unless it is gone. */
  readonly original: Original | undefined;
}

type Original = Pick<Result, 'checks' | 'deductions'>;

/** The first difference decides, so quick checks come first. */
const ORDER: readonly ExpectedCheck['kind'][] = ['example', 'property', 'exploration'];

/** A comment, a string, a regular expression, a number, a word, or an operator. */
const TOKEN =
  /\/\/.*|(["'`]|(?<![\w)\]]\s*)\/)(?:\\.|(?!\1)[^\\])*\1|\d[\w.]*|[\p{ID_Continue}$#]+|\+\+|--|=>|\.\.\.|\?\.|[=!]==?|(?:&&|\|\||\?\?|\*\*|<<|>>>?|[-+*/%&|^<>])=?|\S/gu;

export function isRepairable(kind: Question['kind'] | undefined): boolean {
  return kind === 'planted-bug' || kind === 'failed-check';
}

/** Whether the files differ only in the white space between the tokens of a line, and in comments at its end. */
export function isSameCode(a: readonly SourceFile[], b: readonly SourceFile[]): boolean {
  const tokensOf = ({ text }: SourceFile): string[][] =>
    text.split(/\r\n?|\n/).map((line) => (line.match(TOKEN) ?? []).filter((one) => !one.startsWith('//')));
  return isDeepStrictEqual(a.map(tokensOf), b.map(tokensOf));
}

/** `onRunRight` is called as soon as the shown run is right, before the other checks run. */
export async function judgeRepair(
  kind: Sandbox['kind'],
  repair: Repair,
  onRunRight: (interim: Verdict) => void,
): Promise<Verdict> {
  const { lab, files, unchanged, question, original } = repair;
  const isOwn = question.kind === 'failed-check';
  if (isSameCode(files, unchanged))
    return isOwn
      ? { verdict: 'This is the code that failed. Change a line.', isRight: false }
      : { verdict: 'Right: this is your original line.', isRight: true };
  if (isOwn && !canRunRepair(lab, question.subject))
    return { verdict: "Inconclusive: only the lab's simulated checks can run here. Explain your repair." };
  if (original === undefined)
    return { verdict: 'Inconclusive: this submission no longer has a score. Explain your repair.' };
  const [shown, success] = isOwn ? ['check', 'check now passes'] : ['run', 'run is repaired'];
  const compare = comparisonFor(repair, original);
  const request = { manifest: lab.manifest, checks: [...lab.checks], files: [...files], runs: [], compare };
  const { problem, records } = await withSandbox(kind, (sandbox) =>
    askSandbox(sandbox, request, (record) => {
      if (record.type === 'compared' && record.on === 'shown' && record.comparison.type === 'as-good')
        onRunRight({ verdict: `Running ${formatCount(compare.ids.length, 'check')}… This ${success}.` });
    }),
  );
  if (problem?.isOfCode) return { verdict: `The code can't run: ${problem.text}`, isRight: false };
  const { on, comparison } = records.findLast((one) => one.type === 'compared') ?? {};
  if (on === 'checks' && comparison?.type === 'as-good')
    return {
      verdict: isOwn
        ? 'This check now passes, and no check that passed before does worse.'
        : 'Right: this run is repaired, and no check does worse than with your original line.',
      isRight: true,
    };
  if (comparison?.type === 'not-reproduced')
    return { verdict: 'Inconclusive: here, this check also passes without your repair.' };
  if (comparison?.type !== 'worse')
    return { verdict: 'Inconclusive: the machine may be too busy. Run it again.' };
  const { check, requirement } = comparison;
  if (on === 'shown' && isOwn && requirement !== undefined)
    return {
      verdict: `This ${success}, but a step still breaks requirement ${requirement}.`,
      isRight: false,
    };
  if (on === 'shown') return { verdict: `This ${shown} still fails.`, isRight: false };
  const title = lab.expected.find(({ id }) => id === check)?.title;
  const harm = requirement === undefined ? 'fails' : `breaks requirement ${requirement} in`;
  return { verdict: `This ${success}, but the code now ${harm} “${title}” (${check}).`, isRight: false };
}

function shownBy(
  { lab, question: { kind, subject, run } }: Repair,
  original: Original,
): WantedComparison['shown'] {
  if (kind === 'planted-bug' && run !== undefined) {
    const { values = [], drawn = values, stopAtViolation = false, rule } = run.failing?.replay ?? {};
    // Correct code may need the messages that shrinking removed.
    return { id: run.scenario, replay: { values: drawn, lost: [], stopAtViolation, rule } };
  }
  const { failure } = original.checks.find(({ id }) => id === subject) ?? {};
  const { seed = lab.manifest.seed, requirement } = failure ?? {};
  return { id: subject, seed, requirement, isBlocked: failure?.kind === 'blocked' };
}

function comparisonFor(repair: Repair, original: Original): WantedComparison {
  const { lab, unchanged } = repair;
  const passed = original.checks.filter(
    (one) => one.verdict !== 'inconclusive' && !isPublicFailure(one, lab.manifest.seed),
  );
  const ids = lab.expected
    .filter(
      ({ id, hidden }) => !hidden && modeOf(lab, id) === 'simulated' && passed.some((one) => one.id === id),
    )
    .sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind))
    .map(({ id }) => id);
  // The student's own slips have been paid for, by a deduction or by a failed check.
  const slips = [
    ...(original.deductions ?? []).map(({ requirement }) => requirement),
    ...original.checks.flatMap(({ failure }) => [
      failure?.requirement,
      ...(failure?.requirements ?? []).map(({ id }) => id),
    ]),
  ].filter((id) => id !== undefined);
  return { unchanged, shown: shownBy(repair, original), ids, slips };
}
