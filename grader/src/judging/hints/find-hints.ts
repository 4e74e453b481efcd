/**
 * Finds slips in a submission without running it.
 *
 * The rules are in `asynchrony.ts`, `classes.ts`, `collections.ts`, `expressions.ts` and `names.ts`. They read the code
 * through `code.ts`, `syntax.ts` and `types.ts`, and propose a fix, which `../confirm-hint.ts` tries on the failure.
 * `type-error-causes.ts` starts from the compiler's errors instead, and moves them to their causes.
 */
import type { SourceFile } from 'harness/core';
import { ts } from '#compiler';
import { firstOfEachFile } from '../result/first-of-each-file.ts';
import { byRank, RANKS, UNKNOWN_FIELD, UNKNOWN_NAME } from '../result/warning-rank.ts';
import { ASYNC_RULES } from './asynchrony.ts';
import { CLASS_RULES } from './classes.ts';
import { type Code, type LabOutline, type Rule, readCode, type Slip } from './code.ts';
import { COLLECTION_RULES } from './collections.ts';
import { EXPRESSION_RULES } from './expressions.ts';
import { misspelledNames } from './names.ts';
import { positionOf, startsWith } from './syntax.ts';
import { FIXES, rulesFor } from './type-error-causes.ts';
import { rankAt } from './typos.ts';

interface Note {
  readonly path: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** A slip that a run has yet to confirm. */
export interface Hint extends Note {
  /** The same for slips of one kind. */
  readonly rule: number;
  /** Where its statement begins, if it is in a function. */
  readonly firstLine: number | undefined;
  readonly fix: readonly {
    readonly path: string;
    readonly start: number;
    readonly end: number;
    readonly code: string;
  }[];
}

export interface CompilerError extends Note {
  readonly code?: number | undefined;
  readonly rank?: number | undefined;
  readonly instead?: string | undefined;
}

export interface Findings {
  /** The type errors, likely causes first. Those with the same known cause are one error, at the line of the cause. */
  readonly errors: readonly CompilerError[];
  /** The slips that cause no type error. */
  readonly hints: readonly Hint[];
}

const MAX_OTHER_LINES = 8;

const RULES: readonly Rule[] = [...ASYNC_RULES, ...CLASS_RULES, ...COLLECTION_RULES, ...EXPRESSION_RULES];

/** Reads a submission for mistakes that are typical of newcomers to TypeScript, and explains its type `errors`. */
export function findHints(
  files: readonly SourceFile[],
  lab: LabOutline,
  errors: readonly CompilerError[] = [],
): Findings {
  const code = readCode(files, lab);
  const byRule = [
    ...RULES.map((rule) => code.nodes.flatMap((node) => apply(rule, node, code))),
    misspelledNames(code, lab),
  ];
  const slips = byRule.flat();
  const pathOf = (node: ts.Node): string => code.own.get(node.getSourceFile()) ?? '';
  const toNote = ({ at, message }: Slip): Note => ({ path: pathOf(at), ...positionOf(at), message });
  const tokens = tokensAt(errors, code);
  const causes = errors.map((error, i) => causeOf(error, tokens[i], slips, code));
  const groups = new Map<
    string,
    { readonly first: CompilerError; readonly lines: Set<number>; rank: number }
  >();
  for (const [i, error] of errors.entries()) {
    const [cause, number = 0] = [causes[i], error.code];
    const first = cause
      ? { ...toNote(cause), code: error.code }
      : { ...error, instead: FIXES[number] ?? error.instead };
    // Other messages, such as "Expected 2 arguments", are the same for different mistakes.
    const namesMistake =
      cause !== undefined || UNKNOWN_NAME.includes(number) || UNKNOWN_FIELD.includes(number);
    const key = namesMistake ? `${first.path}:${first.message}` : String(i);
    const rank = cause?.isOnlyTypes ? RANKS.onlyTypes : rankAt(tokens[i], number, code);
    const group = groups.get(key) ?? { first, lines: new Set(), rank };
    group.lines.add(error.line);
    group.rank = Math.min(group.rank, rank);
    groups.set(key, group);
  }
  const grouped = [...groups.values()].map(({ first, lines, rank }) => withLines({ ...first, rank }, lines));
  const hints = slips.flatMap((slip): Hint[] => {
    if (slip.fix === undefined || causes.includes(slip)) return [];
    const statement = ts.findAncestor(slip.at, ts.isStatement);
    const isInFunction = statement && ts.findAncestor(statement, ts.isFunctionLike);
    return [
      {
        ...toNote(slip),
        rule: byRule.findIndex((found) => found.includes(slip)),
        firstLine: isInFunction && positionOf(statement).line,
        fix: slip.fix.map(({ node, code }) => ({
          path: pathOf(node),
          start: node.getStart(),
          end: node.end,
          code,
        })),
      },
    ];
  });
  return { errors: firstOfEachFile(grouped.sort(byRank)), hints };
}

/** Adds the other lines in which the compiler reports the same mistake. */
function withLines(error: CompilerError, all: ReadonlySet<number>): CompilerError {
  const lines = [...all].filter((line) => line !== error.line).sort((a, b) => a - b);
  if (lines.length === 0) return error;
  const more = lines.length > MAX_OTHER_LINES ? ' and others' : '';
  const where = `${lines.length === 1 ? 'line' : 'lines'} ${lines.slice(0, MAX_OTHER_LINES).join(', ')}${more}`;
  const text = `The compiler ${all.has(error.line) ? 'also ' : ''}reports this mistake in ${where}.`;
  return { ...error, instead: error.instead === undefined ? text : `${error.instead} ${text}` };
}

function apply(rule: Rule, node: ts.Node, code: Code): Slip[] {
  const found = rule(node, code);
  if (found === undefined) return [];
  return [typeof found === 'string' ? { at: node, message: found } : { at: node, ...found }];
}

/** For each error, the innermost node that starts there. */
function tokensAt(errors: readonly CompilerError[], code: Code): readonly (ts.Node | undefined)[] {
  if (errors.length === 0) return [];
  const tokens = new Map<string, ts.Node>();
  for (const node of code.nodes) {
    if (node.parent === undefined || node.getWidth() === 0) continue;
    const { line, column } = positionOf(node);
    tokens.set(`${code.own.get(node.getSourceFile())}:${line}:${column}`, node);
  }
  return errors.map(({ path, line, column }) => tokens.get(`${path}:${line}:${column}`));
}

function causeOf(
  error: CompilerError,
  token: ts.Node | undefined,
  slips: readonly Slip[],
  code: Code,
): Slip | undefined {
  if (token === undefined) return undefined;
  return (
    slips.find(({ causes }) => !UNKNOWN_NAME.includes(error.code ?? 0) && causes?.(token)) ??
    slips.find(({ at, codes }) => codes?.includes(error.code ?? 0) && startsWith(at, token)) ??
    rulesFor(error.code ?? 0).flatMap((rule) => apply(rule, token, code))[0]
  );
}
