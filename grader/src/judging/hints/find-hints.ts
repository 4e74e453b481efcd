/**
 * Finds slips in a submission without running it.
 *
 * The rules are in `asynchrony.ts`, `classes.ts`, `collections.ts`, `expressions.ts` and `names.ts`. They read the code
 * through `code.ts`, `syntax.ts` and `types.ts`, and propose a fix, which `../confirm-hint.ts` tries on the failure.
 * `type-error-causes.ts` starts from the compiler's errors instead, and moves them to their causes.
 */
import type { SourceFile } from 'harness/runtime';
import { ts } from 'ts-morph';
import { ASYNC_RULES } from './asynchrony.ts';
import { CLASS_RULES } from './classes.ts';
import { type Code, type LabOutline, type Rule, readCode, type Slip } from './code.ts';
import { COLLECTION_RULES } from './collections.ts';
import { EXPRESSION_RULES } from './expressions.ts';
import { misspelledNames } from './names.ts';
import { positionOf, startsWith } from './syntax.ts';
import { FIXES, rulesFor } from './type-error-causes.ts';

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
  readonly instead?: string | undefined;
}

export interface Findings {
  /** The type errors. Those with the same known cause are one error, at the line of the cause. */
  readonly errors: readonly CompilerError[];
  /** The slips that cause no type error. */
  readonly hints: readonly Hint[];
}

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
  const causes = errors.map((error) => causeOf(error, slips, code));
  const explained = distinct(causes.filter((cause) => cause !== undefined)).map((cause): CompilerError => {
    const hint = toNote(cause);
    const effects = errors.filter((_, i) => isSame(cause, causes[i]));
    const lines = [...new Set(effects.map(({ line }) => line))].filter((line) => line !== hint.line);
    const also = effects.some(({ line }) => line === hint.line) ? 'also ' : '';
    const instead = `The compiler ${also}reports this mistake in ${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')}.`;
    return { ...hint, code: effects[0]?.code, ...(lines.length > 0 && { instead }) };
  });
  const others = errors
    .filter((_, i) => causes[i] === undefined)
    .map((error) => {
      const instead = FIXES[error.code ?? 0];
      return instead === undefined ? error : { ...error, instead };
    });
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
  return { errors: [...explained, ...others], hints };
}

function apply(rule: Rule, node: ts.Node, code: Code): Slip[] {
  const found = rule(node, code);
  if (found === undefined) return [];
  return [typeof found === 'string' ? { at: node, message: found } : { at: node, ...found }];
}

function causeOf(error: CompilerError, slips: readonly Slip[], code: Code): Slip | undefined {
  const token = code.nodes.findLast((node) => {
    if (node.parent === undefined || code.own.get(node.getSourceFile()) !== error.path) return false;
    if (node.getWidth() === 0) return false;
    const { line, column } = positionOf(node);
    return line === error.line && column === error.column;
  });
  if (token === undefined) return undefined;
  return (
    slips.find(({ causes }) => causes?.(token)) ??
    slips.find(({ at, codes }) => codes?.includes(error.code ?? 0) && startsWith(at, token)) ??
    rulesFor(error.code ?? 0).flatMap((rule) => apply(rule, token, code))[0]
  );
}

function isSame(first: Slip, second: Slip | undefined): boolean {
  return first.message === second?.message && first.at.getSourceFile() === second.at.getSourceFile();
}

function distinct(slips: readonly Slip[]): Slip[] {
  return slips.filter((slip, i) => slips.findIndex((one) => isSame(slip, one)) === i);
}
