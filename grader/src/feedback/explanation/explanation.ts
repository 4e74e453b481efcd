/**
 * A failure as plain data. The terminal, CI feedback and all pages render this, and add nothing of their own.
 *
 * `explain` puts it together. `failure-run.ts` prepares the run for its picture, `message-labels.ts` names the messages in
 * the lab's words, `direct-calls.ts` uses those names in calls, and `comparison.ts` says how a value differs from the expected one.
 */

import { type Chain, formatMessage, formatValue, type JsonValue, type Wire } from 'harness/trace';
import { hasExample } from '#host';
import { formatFailure } from '../../judging/result/failure-text.ts';
import { type Mark, marksOf } from '../../judging/result/marks.ts';
import type { CheckFailure, CheckResult, Result, ResultProblem } from '../../judging/result/schema.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import type { Picture } from '../picture/row.ts';
import { type Compared, describeComparison } from './comparison.ts';
import { comparisonLabeler, directCalls } from './direct-calls.ts';
import { endingOf, failurePicture } from './failure-run.ts';
import { labelIn, rolesIn } from './message-labels.ts';
import { type StateTable, stateTables } from './state-table.ts';

type PathOf = (path: string) => string;

/** All texts are safe to print. */
export interface Explanation {
  /** What went wrong. */
  readonly sentence: string;
  /** The sentence quotes an error, which can have any length. */
  readonly isError?: boolean | undefined;
  /** The values of a comparison, if they are too long for the sentence. */
  readonly values?: Compared | undefined;
  /** The line below the sentence: the wrong step that led to the harm, or else what should have held. */
  readonly rule?: string | undefined;
  /** The steps that show it, in the order of the run. */
  readonly picture?: Picture | undefined;
  /** The calls of a check that simulates no nodes. */
  readonly calls: readonly string[];
  /** What went over real sockets. */
  readonly wire?: Wire | undefined;
  readonly tables?: readonly StateTable[] | undefined;
  /** After a stall of nodes without fields: what they have shown to others. */
  readonly ending?: string | undefined;
  /** The calls down to the wrong effect or the exception, if no excerpt stands for them. */
  readonly callers?: string | undefined;
  /** The excerpt of the code. */
  readonly chain: Chain;
  /** At most one line, which the run has confirmed. */
  readonly marks: readonly Mark[];
  /** Where the failure showed, if nothing is marked and no calls are known. It need not be where the mistake is. */
  readonly where?: string | undefined;
  readonly requirement?: { readonly id: string; readonly text: string } | undefined;
  /** How to see the run that needs the requirement. */
  readonly why?: string | undefined;
  /** Only on a student's page: the warning that the terminal shows below the failure. Its view makes its texts safe. */
  readonly warning?: ResultProblem | undefined;
}

/** Where a failure occurred. */
export interface Circumstances {
  readonly lab: { readonly id: string };
  /** The slips that reading the code found. */
  readonly hints?: Result['hints'];
  /** With a limit, harm or a basic scenario comes before a step that is only dangerous. */
  readonly limit?: Result['limit'];
  /** How sentences name a file of the submission. */
  readonly pathOf?: PathOf;
}

/** In characters. */
const MAX_MESSAGE = 60;
const MAX_NESTED = 24;
const MAX_CALLERS = 6;

export function explain(
  failure: CheckFailure,
  check: Pick<CheckResult, 'title'> | undefined,
  { lab, hints, limit, pathOf = plainText }: Circumstances,
): Explanation {
  const format = (message: JsonValue): string => labelIn(lab.id, message) ?? formatBriefly(message);
  const marks = marksOf(failure, hints);
  const chain = (failure.chain ?? []).map(printable);
  const { run, callers = [] } = failure;
  // The stack of an exception can be longer than its excerpt, and a mark replaces that.
  const isStackCut =
    failure.kind === 'thrown' && (marks.length > 0 || callers.length > (chain[0]?.lines.length ?? 0));
  const requirement = requirementOf(failure);
  const needsPlace = callers.length === 0 && (run === undefined || failure.place !== undefined);
  const { text, values } = comparisonOf(failure, lab.id) ?? {};
  const gravity = failure.isWithoutPart
    ? " This run doesn't use the optional part."
    : failure.isDangerous && limit === undefined
      ? ' This step is dangerous: in another run, it may break a safety guarantee.'
      : '';
  return {
    sentence: plainText(
      mismatchOf(failure) +
        (text && values ? `${capitalized(text)}:` : problemOf(failure, check?.title, lab.id) + gravity),
    ),
    ...(values && { values: { expected: plainText(values.expected), received: plainText(values.received) } }),
    ...(failure.kind !== 'expectation' && failure.kind !== 'property' && { isError: true }),
    rule: ruleOf(failure),
    picture: failurePicture(failure, format, rolesIn(lab.id)),
    calls: run?.trace === undefined ? directCalls(lab.id, failure) : [],
    ...(failure.wire && { wire: failure.wire.map(printableRow) }),
    tables: stateTables(failure),
    ending: run?.evidence?.fields?.length ? undefined : endingOf(failure, format),
    callers: chain.length === 0 || isStackCut ? callersOf(failure, pathOf) : undefined,
    chain,
    marks: marks.map((mark) => ({ ...mark, fn: plainText(mark.fn), note: plainText(mark.note) })),
    ...(marks.length + chain.length === 0 && needsPlace && whereOf(failure, pathOf)),
    ...(requirement && { requirement }),
    ...(requirement && hasExample(lab.id, requirement.id) && { why: `--example ${requirement.id}` }),
  };
}

/** What went wrong, for places that have no room for the rule. */
export function sentenceOf(failure: CheckFailure, title?: string): string {
  const { property = title, guarantee, history } = failure;
  const isGuarantee = !isAboutWrongStep(failure) && (guarantee?.text || history?.blocked !== undefined);
  return (
    mismatchOf(failure) +
    problemOf(failure, title) +
    (isGuarantee && property !== title ? ` This breaks “${property}”.` : '')
  );
}

/** A missing method or a wrong kind of result comes first, unless the rest of the sentence already shows it. */
function mismatchOf({ mismatch, message, received }: CheckFailure): string {
  if (mismatch === undefined || message.includes(mismatch.text)) return '';
  const isCompared = received !== undefined && mismatch.text.includes(` returned ${received}, `);
  return isCompared ? '' : `${plainText(sentence(mismatch.text))} `;
}

/** Unless a safety guarantee broke, how the check failed in the end matters less than the first wrong step. */
function isAboutWrongStep({ run, guarantee, kind }: CheckFailure): boolean {
  return run?.firstViolation !== undefined && guarantee?.kind !== 'safety' && kind !== 'thrown';
}

function problemOf(failure: CheckFailure, title?: string, lab?: string): string {
  const { run, guarantee, history, message } = failure;
  const wrong = run?.firstViolation;
  if (wrong !== undefined && isAboutWrongStep(failure)) return sentence(`node ${wrong.node} ${wrong.text}`);
  if (history?.conflict !== undefined) return sentence(history.conflict);
  const blocked = history?.operations.find(({ id }) => id === history.blocked);
  if (blocked !== undefined) {
    const text = `no order explains what client ${blocked.client} got: ${blocked.text}`;
    return `${sentence(text)} ${sentence(`before it, ${history?.state}`)}`;
  }
  if (guarantee !== undefined && guarantee.text !== '') return sentence(guarantee.text);
  const comparison = comparisonOf(failure, lab);
  if (comparison !== undefined) {
    const { text, values } = comparison;
    return sentence(values ? `${text}: expected ${values.expected}, was ${values.received}` : text);
  }
  // The message starts with the property, which is often the title of the check.
  const own =
    title !== undefined && message.startsWith(`${title}: `) ? message.slice(title.length + 2) : message;
  return sentence(formatFailure({ ...failure, message: own }));
}

function ruleOf(failure: CheckFailure): string | undefined {
  const { run, guarantee, property } = failure;
  const [wrong, requirement] = [run?.firstViolation, requirementOf(failure)];
  const isHarm = wrong !== undefined && guarantee?.kind === 'safety';
  const tested = guarantee && property;
  const text = isHarm
    ? `node ${wrong.node} ${wrong.text}`
    : (requirement?.text ?? (tested && `This breaks “${tested}”`));
  return text && plainText(sentence(requirement ? `${text.replace(/[.:]$/, '')} (${requirement.id})` : text));
}

function printable({ text, lines, ...link }: Chain[number]): Chain[number] {
  const plain = lines.map(({ path, code, values, ...line }) => ({
    ...line,
    ...(line.fn && { fn: plainText(line.fn) }),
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
    const short = Array.isArray(value) ? `[${formatCount(value.length, 'item')}]` : '{…}';
    return name === 'type'
      ? []
      : `${name}: ${typeof value === 'object' && whole.length > MAX_NESTED ? short : whole}`;
  });
  return 'type' in message ? `${message.type}(${fields.join(', ')})` : text;
}

function comparisonOf(
  failure: CheckFailure,
  lab?: string,
): ReturnType<typeof describeComparison> | undefined {
  const { kind, message, expected, received = '', difference, run } = failure;
  const isComparison = kind === 'expectation' && expected !== undefined && run?.firstViolation === undefined;
  if (!isComparison) return undefined;
  const labeler = lab === undefined ? undefined : comparisonLabeler(lab, failure);
  return describeComparison(message, { expected, received }, difference, labeler);
}

/** Such as `onMessage:88 → prepare (replica.ts:160)`. The last call in each file names that file. */
function callersOf({ callers }: CheckFailure, pathOf: PathOf): string | undefined {
  const texts = callers?.map(({ path, line, fn }, i) => {
    const name = fn.split('.').at(-1) || 'a function';
    if (i === 0) return `${name} (${pathOf(path)}:${line})`;
    return path === callers[i - 1]?.path ? `${name}:${line}` : `${name} (${path}:${line})`;
  });
  const shown =
    texts && texts.length > MAX_CALLERS
      ? [...texts.slice(0, MAX_CALLERS - 2), '…', ...texts.slice(-1)]
      : texts;
  return shown && plainText(shown.toReversed().join(' → '));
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

/** Names from the code keep their case: `leader()`, `onTimer`, and any name in backticks. */
function capitalized(text: string): string {
  return text.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase());
}

function sentence(text: string): string {
  return capitalized(/[.…?]$/.test(text) || text.includes('\n') ? text : `${text}.`);
}
