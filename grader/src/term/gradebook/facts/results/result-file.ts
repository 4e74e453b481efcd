import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { type Fields, isFields } from '../../../../files/formats/fields.ts';
import { OLD_SCORES, upgradeResult } from '../../../../files/formats/result.ts';
import { anyVersion } from '../../../../files/formats/versions.ts';
import { sha256 } from '../../../../files/hash.ts';
import { formatJson, parseJson } from '../../../../files/json.ts';
import { readInput } from '../../../../files/limits.ts';
import { CheckFailure, type CheckResult, Result } from '../../../../judging/result/schema.ts';
import { once } from '../../../lookup.ts';
import { readOriginal } from './originals.ts';

const SCORES = 'lab-scores/10';
const KNOWN_SCORES = z.literal([...OLD_SCORES, SCORES]);

const UntracedFailure = CheckFailure.omit({ replay: true, history: true, ignored: true }).extend({
  run: CheckFailure.shape.run.unwrap().omit({ trace: true, evidence: true }).optional(),
});

const Extra = Result.shape.extra.unwrap();

/** Skips the steps of failing runs, which take most of the time to validate. */
const Untraced = Result.extend({
  extra: Extra.extend({
    failures: z.array(Extra.shape.failures.element.extend({ failure: UntracedFailure })),
  }).optional(),
  // Compiling the whole schema gives a function so large that optimizing it costs V8 more than it saves.
  checks: z.array(z.compile(Result.shape.checks.element.extend({ failure: UntracedFailure.optional() }))),
  deductions: z
    .array(Result.shape.deductions.unwrap().element.extend({ failure: UntracedFailure.optional() }))
    .optional(),
});
const StoredUntraced: z.ZodType<Result> = anyVersion(Result.shape.schema.value, Untraced, upgradeResult);

/** Compiling takes as long as validating a few results with traces, and then makes that several times as fast. */
const originalSchema = once(() => anyVersion(Result.shape.schema.value, z.compile(Result), upgradeResult));

/** A result without its traces. They are in the original that `digest` names. */
const Scores = Untraced.extend({ schema: KNOWN_SCORES, digest: z.string().regex(/^[0-9a-f]{64}$/) });

/** Unlike a union, this reports the field that is wrong. */
const Content = z.custom<Fields>(isFields, 'must be an object').transform((json, context) => {
  const { data, error } = (KNOWN_SCORES.safeParse(json.schema).success ? Scores : StoredUntraced).safeParse(
    json,
  );
  for (const { path, message } of error?.issues ?? []) context.addIssue({ code: 'custom', path, message });
  return data ?? z.NEVER;
});

/** A file with the scores of a result, or with a complete result of any version. */
export interface ResultFile {
  /** Without traces, counterexamples, replays, histories, output and code. */
  readonly result: Result;
  /** SHA-256 of the complete result as it was first written. A migration doesn't change it. */
  readonly digest: string;
  /** Whether the file itself contains the traces. */
  readonly isComplete: boolean;
}

/** Throws `UsageError` for invalid content. `name` is the file name that errors use. */
export function parseResultFile(bytes: Buffer, name: string): ResultFile {
  const content = parseJson(bytes.toString(), name, Content);
  if (!('digest' in content))
    return { result: withoutTraces(content), digest: sha256(bytes), isComplete: true };
  const { digest, schema: _, ...scores } = content;
  return { result: { schema: Result.shape.schema.value, ...scores }, digest, isComplete: false };
}

export function readResultFile(path: string, name: string = path): ResultFile {
  return parseResultFile(readInput(path, 'result', name), name);
}

export function formatScores({ result, digest }: Omit<ResultFile, 'isComplete'>): string {
  return formatJson({ ...result, schema: SCORES, digest });
}

/** The complete result of a file that was read from `path`, even if another result has replaced it since. */
export function loadResult(path: string, { result, digest }: Omit<ResultFile, 'isComplete'>): Result {
  const original = parseJson(readOriginal(path, digest).toString(), path, originalSchema());
  const checks = new Map(original.checks.map((check) => [check.id, check]));
  const code = original.grading?.code;
  // Scores always come from the plain file, so that all outputs agree.
  return {
    ...result,
    checks: result.checks.map((check) => {
      const { output, failure } = checks.get(check.id) ?? check;
      if (check.failure === undefined && output === check.output) return check;
      return { ...check, output, ...(check.failure && failure && { failure }) };
    }),
    ...(result.deductions && {
      deductions: result.deductions.map((one, index) => {
        const failure = original.deductions?.[index]?.failure;
        return { ...one, ...(failure && { failure }) };
      }),
    }),
    ...(original.extra && { extra: original.extra }),
    ...(result.grading && code && { grading: { ...result.grading, code } }),
  };
}

export function withoutTraces(result: Result): Result {
  const checks = result.checks.map(
    (check): CheckResult => ({
      ...check,
      output: '',
      ...(check.failure && { failure: withoutTrace(check.failure) }),
    }),
  );
  const deductions = result.deductions?.map((one) => ({
    ...one,
    ...(one.failure && { failure: withoutTrace(one.failure) }),
  }));
  const extra = result.extra && {
    ...result.extra,
    failures: result.extra.failures.map((one) => ({ ...one, failure: withoutTrace(one.failure) })),
  };
  const untraced = { ...result, checks, ...(deductions && { deductions }), ...(extra && { extra }) };
  if (result.grading === undefined) return untraced;
  const { code: _, ...grading } = result.grading;
  return { ...untraced, grading };
}

function withoutTrace({
  replay: _replay,
  history: _history,
  ignored: _ignored,
  wire: _wire,
  ...failure
}: CheckFailure): CheckFailure {
  if (failure.run === undefined) return { ...failure, counterexample: [] };
  const { trace: _trace, evidence: _evidence, ...run } = failure.run;
  return { ...failure, counterexample: [], run };
}

/** The sorted paths of the result files at any depth below `folder`. */
export function resultFilesIn(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter((name) => name.endsWith('.json'))
    .sort()
    .map((name) => join(folder, name));
}
