/**
 * Shows the calls of a check that simulates no nodes, with the labels of the pictures. The judge logs them as code:
 * `acceptor.handlePrepare({"crnd": 5, "from": 2}) // → {…}` becomes `prepare(round 5) from 2  →  promise(…)`.
 */
import type { JsonValue } from 'harness/trace';
import type { CallTypes } from '../../host/labels.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import { type Labeler, withBareKeys } from './comparison.ts';
import { callTypesIn, labelIn } from './message-labels.ts';

type Fields = { readonly [field: string]: JsonValue };
type LabelOf = (fields: Fields) => string | undefined;

/** The variable, the method, the arguments and the outcome. */
const METHOD_CALL = /^(\w+)\.(\w+)\((.*?)\)(?: \/\/ (?:→ (.*)|(threw)))?$/s;
const STRING_OR_BRACE = /"(?:[^"\\]|\\.)*"|[{}]/g;

export function directCalls(lab: string, failure: CheckFailure): readonly string[] {
  const lines = failure.counterexample;
  const hasSeveralObjects = lines.filter((line) => line.startsWith('const ')).length > 1;
  return lines.map((line, i) => {
    const isLast = i === lines.length - 1;
    const labelOf: LabelOf = (fields) => labelIn(lab, fields, true);
    const labelOfResult = isLast ? showingDifference(labelOf, failure) : labelOf;
    const [, name, method = '', args = '', result, threw] = METHOD_CALL.exec(line) ?? [];
    const types = callTypesIn(lab, method);
    if (types === undefined) return plainText(withLabels(line, undefined, labelOfResult));
    const input = formatInput(args, types, labelOf);
    const call = input === undefined ? `${method}(${withLabels(args, undefined, labelOf)})` : input;
    const output =
      result === undefined ? (threw ?? 'undefined') : withLabels(result, types.returns, labelOfResult);
    const mark = isLast && isCompared(result, failure) ? '  ← wrong' : '';
    return plainText(`${hasSeveralObjects ? `${name}: ` : ''}${call}  →  ${output}${mark}`);
  });
}

/** Labels the values of a comparison like the result of the last call. */
export function comparisonLabeler(lab: string, { counterexample }: CheckFailure): Labeler {
  const [, , method = ''] = METHOD_CALL.exec(counterexample.at(-1) ?? '') ?? [];
  const type = callTypesIn(lab, method)?.returns;
  return (text, isField) => withLabels(text, isField ? undefined : type, (one) => labelIn(lab, one, true));
}

/** The message that a role gets, with its sender: a picture shows that as an arrow. */
function formatInput(args: string, { takes }: CallTypes, labelOf: LabelOf): string | undefined {
  const fields = parsed(args);
  if (takes === undefined || fields === undefined) return undefined;
  const label = labelOf({ ...fields, type: takes });
  return label && (fields.from === undefined ? label : `${label} from ${JSON.stringify(fields.from)}`);
}

/** Whether the check failed at this result. The failure has only the beginning of a long one. */
function isCompared(result: string = 'undefined', { received }: CheckFailure): boolean {
  if (received === undefined) return false;
  const [beginning = ''] = received.split('…');
  if (received.includes('…')) return result.startsWith(beginning);
  return result === received || matches(parsedValue(result), parsedValue(received));
}

/** Whether `value` is `compared`, apart from further fields, which a check leaves out. */
function matches(value: JsonValue | undefined, compared: JsonValue | undefined): boolean {
  if (Array.isArray(value) && Array.isArray(compared))
    return value.length === compared.length && compared.every((item, i) => matches(value[i], item));
  if (isFields(value) && isFields(compared))
    return Object.entries(compared).every(([name, field]) => matches(value[name], field));
  return compared !== undefined && value === compared;
}

function isFields(value: JsonValue | undefined): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** An object gets no label if it is or has the wrong value, and its label would be the same with the right value. */
function showingDifference(labelOf: LabelOf, { difference }: CheckFailure): LabelOf {
  if (difference?.kind !== 'changed') return labelOf;
  const key = difference.path.split('.').at(-1);
  const wrong = parsedValue(difference.received);
  const right = parsedValue(difference.expected) ?? null;
  return (fields) => {
    const label = labelOf(fields);
    const repaired = JSON.stringify(fields, (name, value) => {
      if (!matches(value, wrong)) return value;
      if (isFields(wrong) && isFields(right)) return { ...value, ...right };
      return name === key && name !== '' ? right : value;
    });
    const isHidden = repaired !== JSON.stringify(fields) && labelOf(JSON.parse(repaired)) === label;
    return isHidden ? undefined : label;
  };
}

/** Replaces each object that has a label. The outermost ones are messages of `type`, which roles don't include. */
function withLabels(text: string, type: string | undefined, labelOf: LabelOf): string {
  let labeled = '';
  let done = 0;
  for (const { start, end } of outermostObjects(text)) {
    const fields = parsed(text.slice(start, end));
    const label = fields && labelOf(type === undefined ? fields : { ...fields, type });
    const whole = (): string => `{${withLabels(text.slice(start + 1, end - 1), undefined, labelOf)}}`;
    labeled += text.slice(done, start) + (label ?? whole());
    done = end;
  }
  return withBareKeys(labeled + text.slice(done));
}

function outermostObjects(text: string): readonly { readonly start: number; readonly end: number }[] {
  const objects: { start: number; end: number }[] = [];
  const open: number[] = [];
  for (const { 0: token, index } of text.matchAll(STRING_OR_BRACE)) {
    if (token === '{') open.push(index);
    const start = token === '}' ? open.pop() : undefined;
    if (start !== undefined && open.length === 0) objects.push({ start, end: index + 1 });
  }
  return objects;
}

function parsed(text: string): Fields | undefined {
  return text.startsWith('{') ? (parsedValue(text) as Fields | undefined) : undefined;
}

function parsedValue(text: string = ''): JsonValue | undefined {
  try {
    return JSON.parse(text);
  } catch {
    // Such as a Map, `undefined`, or a value that was shortened.
    return undefined;
  }
}
