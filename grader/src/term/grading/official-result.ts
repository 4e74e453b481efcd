import { join } from 'node:path';
import type { Budgets, SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { checksHash } from '../../course/checks-hash.ts';
import type { PassTerms } from '../../course/policy/pass-mark.ts';
import { TOOL } from '../../course/tool.ts';
import { sha256 } from '../../files/hash.ts';
import { score } from '../../judging/points/score.ts';
import type { ReportedOutcome } from '../../judging/result/judging-records.ts';
import { Result } from '../../judging/result/schema.ts';
import { copyFlags } from '../../submissions/our-solutions.ts';
import type { Overlay } from '../../submissions/overlay.ts';
import { UnreadableSubmission } from '../../submissions/selection.ts';
import type { JudgeReport } from './judge-in-sandbox.ts';
import { combineHashes, hashSyntax } from './syntax-hash.ts';

/** Where a submission comes from. */
export interface Provenance {
  readonly owner: string;
  readonly folder: string;
  readonly commit?: string | undefined;
  /** The name of a plain folder in submissions.csv. */
  readonly plainFolder?: string | undefined;
  readonly submittedAt?: string | undefined;
  readonly timeSource: NonNullable<Result['grading']>['timeSource'];
}

/** How submissions are graded; the same for all submissions of a lab. */
export interface Terms extends PassTerms {
  readonly sandbox: 'bubblewrap' | 'none';
  /** The public seed first. */
  readonly seeds: readonly number[];
  readonly toolHash: string;
  readonly safetyLimit?: boolean | undefined;
  readonly suggestEdits?: boolean | undefined;
  /** Whether a result that counts gets the longer search. Gradescope has no one to review what it finds. */
  readonly isSearched?: boolean;
  /** Additional reasons why results are unofficial. */
  readonly unofficial: readonly string[];
}

/** SHA-256 of an empty set of files. */
const NO_FILES = sha256('');

/** Combines our own manifest with the report of the sandbox. `report` is absent for an unreadable submission. */
export function officialResult(
  lab: Lab,
  overlay: Overlay | UnreadableSubmission,
  report: JudgeReport | undefined,
  provenance: Provenance,
  terms: Terms,
): Result {
  const { owner, folder, commit, plainFolder, submittedAt, timeSource } = provenance;
  const isReadable = !(overlay instanceof UnreadableSubmission);
  const problems = isReadable ? (report?.problems ?? []) : [unreadable(overlay)];
  const scored = score(lab, lab.expected, isReadable ? findingsOf(lab, report) : undefined, terms);
  return Result.parse({
    schema: 'lab-result/1',
    tool: { ...TOOL, node: process.version },
    lab: { id: lab.manifest.id, title: lab.manifest.title, hash: lab.hash },
    submission: {
      folder: isReadable ? join(folder, overlay.prefix).replace(/\/$/, '') : folder,
      files: isReadable ? overlay.files.map(({ path, text }) => ({ path, sha256: sha256(text) })) : [],
      outside: isReadable ? [...overlay.outside] : [],
      flags: isReadable ? [...overlay.flags] : [],
      ...(overlay.versions.length > 0 && { versions: [...overlay.versions] }),
    },
    seed: lab.manifest.seed,
    unofficial: [
      ...(terms.sandbox === 'none' ? ['graded without the jail (--sandbox=none)'] : []),
      ...(lab.staff ? [] : ['hidden checks are not in this checkout']),
      ...terms.unofficial,
    ],
    problems,
    passAbove: terms.passAbove,
    ...(terms.passAt === undefined ? {} : { passAt: terms.passAt }),
    ...(terms.needsApproval && { needsApproval: true }),
    ...scored,
    flags: [
      ...scored.flags,
      ...(isReadable ? overlay.flags : []),
      ...(isReadable ? copyFlags(lab, overlay.codeHash) : []),
      ...floodFlags(scored.checks),
      ...(report?.cut === undefined ? [] : [report.cut]),
    ],
    grading: {
      owner,
      ...(commit === undefined ? {} : { commit }),
      ...(plainFolder === undefined ? {} : { folder: plainFolder }),
      ...(submittedAt === undefined ? {} : { submittedAt }),
      timeSource,
      sandbox: terms.sandbox,
      seeds: [...terms.seeds],
      ...(terms.isSearched &&
        lab.manifest.guarantees?.some(({ kind }) => kind === 'safety') && { searchFactor: 1 }),
      hashes: {
        files: isReadable ? overlay.hash : NO_FILES,
        ...(isReadable && overlay.codeHash !== undefined ? { code: overlay.codeHash } : {}),
        ...(isReadable ? { syntax: syntaxOf(overlay, lab) } : {}),
        checks: checksHash(lab),
        tool: terms.toolHash,
      },
      code: isReadable ? shownFiles(overlay.files) : [],
    },
    judgeStarts: report?.starts ?? 0,
  } satisfies Result);
}

/** The result of a submission with the same files as `same`, which must be complete and have the same terms. */
export function reusedResult(
  lab: Lab,
  overlay: Overlay,
  same: Result,
  provenance: Provenance,
  terms: Terms,
): Result {
  const own = officialResult(lab, overlay, undefined, provenance, terms);
  return Result.parse({
    ...same,
    tool: own.tool,
    lab: own.lab,
    submission: own.submission,
    unofficial: own.unofficial,
    // Titles and hints can change without outdating a result.
    checks: same.checks.map((check) => {
      const { title, hint } = own.checks.find(({ id }) => id === check.id) ?? check;
      return { ...check, title, hint };
    }),
    flags: [...overlay.flags, ...same.flags.filter((flag) => !same.submission.flags?.includes(flag))],
    grading: { ...own.grading, code: same.grading?.code, searchFactor: same.grading?.searchFactor },
  });
}

function syntaxOf({ files }: Overlay, { manifest }: Lab): string {
  return combineHashes(files.filter(({ path }) => !manifest.given.includes(path)).map(hashSyntax));
}

/** Larger files would bloat the result. */
const MAX_CODE = 30_000;

/** The files of a normal size. */
function shownFiles(files: readonly SourceFile[]): SourceFile[] {
  return files.filter(({ text }) => text.length <= MAX_CODE).map(({ path, text }) => ({ path, text }));
}

function unreadable({ message }: UnreadableSubmission): Result['problems'][number] {
  return { kind: 'submission', path: '', line: 0, column: 0, message };
}

/** Checks without an outcome are inconclusive if the sandbox was stopped early. */
function findingsOf(lab: Lab, report: JudgeReport | undefined): Parameters<typeof score>[2] {
  const cut = report?.declared === undefined ? (report?.cut ?? 'not judged') : undefined;
  const outcomes = lab.expected.flatMap(({ id }): ReportedOutcome[] => {
    const outcome = report?.outcomes.find((one) => one.id === id);
    if (outcome !== undefined) return [outcome];
    return cut === undefined
      ? []
      : [{ id, verdict: 'inconclusive', runs: 0, ms: 0, output: '', cause: 'not-run', reason: cut }];
  });
  return { outcomes, declared: report?.declared ?? lab.expected.map(({ id }) => id) };
}

/** Flags checks whose output was truncated. */
function floodFlags(checks: readonly Budgets[]): string[] {
  const floods = checks.flatMap(({ printed }) => printed ?? []);
  if (floods.length === 0) return [];
  const where = floods.length === 1 ? 'one check' : `${floods.length} checks`;
  return [`printed more than 16 kB in ${where} (up to ${sizeOf(Math.max(...floods))}); the rest was dropped`];
}

function sizeOf(characters: number): string {
  return characters < 1_000_000
    ? `${Math.round(characters / 1000)} kB`
    : `${(characters / 1_000_000).toFixed(1)} MB`;
}
