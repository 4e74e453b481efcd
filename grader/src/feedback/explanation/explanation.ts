/** A failure as plain data. The terminal, CI feedback and all pages render this, and add nothing of their own. */
import { type Chain, formatMessage, formatValue, type JsonValue, type Wire } from 'harness/trace';
import { hasExample } from '../../course/rule-examples.ts';
import { formatFailure } from '../../judging/result/failure-text.ts';
import { type Mark, marksOf } from '../../judging/result/marks.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { counted, plainText } from '../../plain-text.ts';
import { labelIn } from './message-labels.ts';
import { nodeRows, type PathOf, type StepRow, stepRows } from './step-rows.ts';

/** All texts are safe to print. */
export interface Explanation {
  /** What went wrong. */
  readonly sentence: string;
  /** The values of a comparison, if they are too long for the sentence. */
  readonly values?: { readonly expected: string; readonly received: string } | undefined;
  /** The steps that show it, in the order of the run. */
  readonly steps: readonly StepRow[];
  /** The calls of a check that simulates no nodes. */
  readonly calls: readonly string[];
  /** What went over real sockets. */
  readonly wire?: Wire | undefined;
  /** After a stall: each node, its role and position, and its pending timers. */
  readonly nodes: readonly (readonly [node: string, status: string, timers: string])[];
  /** Why the code did it. */
  readonly chain: Chain;
  /** At most two places to look. */
  readonly marks: readonly Mark[];
  /** Where the failure showed, if nothing is marked and no step names a line. It need not be where the mistake is. */
  readonly where?: string | undefined;
  readonly requirement?: { readonly id: string; readonly text: string } | undefined;
  /** How to see the run that needs the requirement. */
  readonly why?: string | undefined;
  readonly hint?: string | undefined;
}

/** Where a failure occurred. */
export interface Circumstances {
  readonly lab: { readonly id: string };
  /** The slips that reading the code found. */
  readonly hints?: Result['hints'];
  /** With a limit, harm or a basic scenario comes before a step that is only dangerous. */
  readonly limit?: Result['limit'];
  /** Messages are shown with all values that may matter. */
  readonly isDetailed?: boolean;
  /** How sentences name a file of the submission. */
  readonly pathOf?: PathOf;
}

/** In characters. */
const MAX_INLINE_VALUES = 60;
const MAX_MESSAGE = 60;
const MAX_NESTED = 24;

export function explain(
  failure: CheckFailure,
  check: Pick<CheckResult, 'title' | 'hint'> | undefined,
  { lab, hints, limit, isDetailed = false, pathOf = plainText }: Circumstances,
): Explanation {
  const format = (message: JsonValue): string =>
    labelIn(lab.id, message, isDetailed) ?? (isDetailed ? formatMessage(message) : formatBriefly(message));
  const marks = marksOf(failure, hints);
  const chain = (failure.chain ?? []).map(printable);
  const { run, counterexample, expected, received = '' } = failure;
  const requirement = requirementOf(failure);
  const steps = stepRows(failure, format, isDetailed, pathOf);
  const namesPlace =
    run !== undefined &&
    (failure.place === undefined || run.evidence?.steps.some(({ role }) => role === 'threw'));
  const isLong = isComparison(failure) && `${expected}${received}`.length > MAX_INLINE_VALUES;
  // A run can fail for many reasons, so there a hint is only a guess. It is for checks that give nothing better.
  const needsHint = marks.length === 0 && (run === undefined || requirement === undefined);
  const hint = failure.hint ?? (isWhatCheckTests(failure) ? check?.hint : undefined);
  const gravity = failure.isWithoutPart
    ? " This run doesn't use the optional part."
    : failure.isDangerous && limit === undefined
      ? ' This step is dangerous: in another run, it may break a safety guarantee.'
      : '';
  return {
    sentence: plainText(
      isLong ? `${capitalized(failure.message)}:` : sentenceOf(failure, check?.title) + gravity,
    ),
    ...(isLong && { values: fromDifference(plainText(expected ?? ''), plainText(received)) }),
    steps,
    calls: run?.trace === undefined ? counterexample.map(plainText) : [],
    ...(failure.wire && { wire: failure.wire.map(printableRow) }),
    nodes: nodeRows(failure, format),
    chain,
    marks: marks.map((mark) => ({ ...mark, fn: plainText(mark.fn), note: plainText(mark.note) })),
    ...(marks.length + chain.length === 0 && !namesPlace && whereOf(failure, pathOf)),
    ...(requirement && { requirement }),
    ...(requirement && hasExample(lab.id, requirement.id) && { why: `--example ${requirement.id}` }),
    ...(needsHint && hint && { hint }),
  };
}

/** What went wrong. Unless a safety guarantee broke, how the check failed in the end matters less than the first wrong step. */
export function sentenceOf(failure: CheckFailure, title?: string): string {
  const { run, guarantee, property, history, message } = failure;
  const wrong = run?.firstViolation;
  if (wrong !== undefined && guarantee?.kind !== 'safety' && failure.kind !== 'thrown')
    return sentence(`node ${wrong.node} ${wrong.text}`);
  const breaks = property === undefined || property === title ? '' : ` This breaks “${property}”.`;
  const blocked = history?.operations.find(({ id }) => id === history.blocked);
  if (blocked !== undefined) {
    const text = `no order of all operations explains what client ${blocked.client} got: ${blocked.text}`;
    return `${sentence(text)} ${sentence(`before it, ${history?.state}`)}${breaks}`;
  }
  if (guarantee !== undefined && guarantee.text !== '') return sentence(guarantee.text) + breaks;
  // The message starts with the property, which is often the title of the check.
  const own =
    title !== undefined && message.startsWith(`${title}: `) ? message.slice(title.length + 2) : message;
  return sentence(formatFailure({ ...failure, message: own }));
}

function printable({ text, lines, ...link }: Chain[number]): Chain[number] {
  const plain = lines.map(({ path, code, values, ...line }) => ({
    ...line,
    path: plainText(path),
    code: plainText(code),
    values: values.map(plainText),
  }));
  return { ...link, text: plainText(text), lines: plain };
}

function printableRow({ ends, actor, text }: Wire[number]): Wire[number] {
  return {
    ends: ends && [plainText(ends[0]), plainText(ends[1])],
    actor,
    text: plainText(text).replace(/[\n\t]/g, ' '),
  };
}

/** The fields of a long message say more than the values nested in them. */
function formatBriefly(message: JsonValue): string {
  const text = formatMessage(message);
  if (text.length <= MAX_MESSAGE || typeof message !== 'object' || message === null) return text;
  const fields = Object.entries(message).flatMap(([name, value]) => {
    const whole = formatValue(value);
    const short = Array.isArray(value) ? `[${counted(value.length, 'item')}]` : '{…}';
    return name === 'type'
      ? []
      : `${name}: ${typeof value === 'object' && whole.length > MAX_NESTED ? short : whole}`;
  });
  return 'type' in message ? `${message.type}(${fields.join(', ')})` : text;
}

/** Long values around their first difference. */
function fromDifference(expected: string, received: string): NonNullable<Explanation['values']> {
  let same = 0;
  while (same < expected.length && expected[same] === received[same]) same++;
  const start = same <= MAX_INLINE_VALUES ? -1 : expected.lastIndexOf(' ', same - MAX_NESTED);
  const end = same + 2 * MAX_INLINE_VALUES;
  const cut = (text: string): string =>
    `${start < 0 ? '' : '…'}${text.slice(Math.max(0, start), end)}${text.length > end ? ' …' : ''}`;
  return { expected: cut(expected), received: cut(received) };
}

function isComparison({ kind, expected, run }: CheckFailure): boolean {
  return kind === 'expectation' && expected !== undefined && run?.firstViolation === undefined;
}

function whereOf({ place, lastCall }: CheckFailure, pathOf: PathOf): Pick<Explanation, 'where'> {
  const at = place ?? lastCall;
  if (at === undefined) return {};
  const fn = at.fn === '' ? '' : ` ${place ? 'in ' : ''}${at.fn}`;
  return {
    where: plainText(
      `${place ? 'It stopped' : 'The check last called'}${fn} (${pathOf(at.path)}:${at.line}).`,
    ),
  };
}

/** The requirement that the failure shows to be broken, if that is known. A check with several doesn't say which one. */
function requirementOf(failure: CheckFailure): Explanation['requirement'] {
  const { requirements = [], requirement, quotes = requirement } = failure;
  const isOnly = quotes === undefined && requirements.length === 1 && isWhatCheckTests(failure);
  const shown = requirements.find(({ id }) => isOnly || id === quotes);
  return shown && { id: shown.id, text: shown.text };
}

/** An exception, a broken guarantee or a wrong step can fail any check. */
function isWhatCheckTests({ kind, guarantee, run }: CheckFailure): boolean {
  return (kind === 'expectation' || kind === 'property') && !guarantee && !run?.firstViolation;
}

/** Names from the code, such as `leader()` or `onTimer`, keep their case. */
function capitalized(text: string): string {
  return text.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase());
}

function sentence(text: string): string {
  return capitalized(/[.…?]$/.test(text) || text.includes('\n') ? text : `${text}.`);
}
