import {
  type Bundle,
  type Bundles,
  bundleForModes,
  inProcess,
  inspectStructure,
  NotExamined,
  type Problem,
  problemsIn,
  promisesAllowed,
  type SourceFile,
  SourceMap,
  type Structure,
  type Submission,
  TYPES_GUARD_MS,
} from 'harness/runtime';
import { type ExpectedCheck, type JudgedLab, modeOf } from '../course/catalogue.ts';
import { type Explain, explainer } from './explain.ts';
import { type Judged, prepareJudges, runJudges } from './judges.ts';
import type { Judging, JudgingOptions } from './options.ts';
import { exporting } from './own-lab.ts';
import { codeFrame } from './result/code-frame.ts';
import type { CheckFailure, Result } from './result/schema.ts';
import type { JudgedCode } from './suspects.ts';
import { findTypeErrors } from './type-errors.ts';

interface Examination {
  /** Errors in files that checks load. Each error blocks only the checks that load its file. */
  readonly problems: Result['problems'];
  readonly explain: Explain;
  readonly code: JudgedCode;
  readonly judged: Judged;
}

/** At most this many problems are shown per file. All of them count. */
const MAX_SHOWN = 20;

/**
 * Examines a submission and runs its checks. Judge processes start at once. If the structure check, the type
 * checker or the bundler then finds errors, they start again without the exports of the affected files.
 * The gate holds back all progress until that is known; `onReady` is called just before it opens. Throws
 * `NotExamined` if a tool gave no answer.
 */
export const examine: typeof examineFiles = (submission, options, onReady) => {
  const stopUnused = prepareJudges(options.lab, options.checks, options);
  return examineFiles(submission, options, onReady).finally(stopUnused);
};

async function examineFiles(
  submission: Submission,
  options: Judging,
  onReady: (examination: Omit<Examination, 'judged'>) => void = () => {},
): Promise<Examination> {
  const { lab, checks: chosen, gate } = options;
  const manifest = exporting(lab, options.own);
  let { files } = submission;
  const bundle = (exports: Readonly<Record<string, string>>) =>
    bundleForModes(
      [...files, ...(options.own?.files ?? [])],
      { ...manifest, exports },
      options.inspect === undefined ? {} : { debuggerFolder: options.folder },
    );
  const judge = (bundles: Bundles) => {
    const stop = new AbortController();
    const judging = runJudges(options, bundles, stop.signal);
    // Errors are handled below. Until then, a rejection must not end the process.
    judging.catch(() => {});
    const cancel = async () => {
      stop.abort();
      await judging.catch(() => {});
      gate.clear();
    };
    return { judging, cancel };
  };

  const all = await bundle(manifest.exports).catch(async (error: unknown) => {
    const { errors } = await inspect(submission, lab);
    const isTooDeep = (path: string) => errors.some((one) => one.rule === 'too-deep' && one.path === path);
    if (!(error instanceof NotExamined) || !files.some(({ path }) => isTooDeep(path))) throw error;
    // A deeply nested file crashes the bundler. Checks that don't load it can still run.
    files = files.map((file) => (isTooDeep(file.path) ? { ...file, text: 'module.exports = {};' } : file));
    return bundle(manifest.exports);
  });
  let inspecting: Promise<Structure> | undefined;
  const inspectOnce = () => {
    inspecting ??= inspect(submission, lab, all);
    return inspecting;
  };
  const types = new TypeCheck(lab, submission, options);
  const typing = types.check(Object.values(manifest.exports), all);
  typing.catch(() => {});
  // In a retry, nothing else uses the CPU while a check runs.
  if (options.official === 'retry') await Promise.allSettled([inspectOnce(), typing]);
  let bundles = all;
  let { judging, cancel } = judge(bundles);
  try {
    const structure = await inspectOnce();
    const structural = structureProblems(structure);
    const refused = [...structural, ...problemsIn(all)];
    let exports = withoutProblems(manifest.exports, all, refused);
    let typeErrors: readonly Problem[];
    if (Object.keys(exports).length === Object.keys(manifest.exports).length) typeErrors = await typing;
    else {
      // Type errors in a rejected file don't matter, and finding them can take minutes.
      types.stop();
      typeErrors = await new TypeCheck(lab, submission, options).check(Object.values(exports), all);
    }
    exports = withoutProblems(exports, all, typeErrors);
    const isRefused = (file: string) => refused.some(({ path }) => path === file);
    const blocking = [...refused, ...typeErrors.filter(({ path }) => !isRefused(path))].filter(({ path }) =>
      Object.values(manifest.exports).some((file) => loadsOf(all, file).has(path)),
    );
    if (blocking.length > 0) {
      await cancel();
      bundles = await bundle(exports);
      if (Object.keys(exports).length > 0) ({ judging, cancel } = judge(bundles));
    }
    const outline = [...structure.outline, ...(options.own?.outline ?? [])];
    let explainFailure: Explain | undefined;
    const explain: Explain = (outcome) => {
      if (outcome.failure === undefined) return undefined;
      const file = manifest.exports[outcome.failure.missing ?? ''];
      const problem = blocking.find(({ path }) => file !== undefined && loadsOf(all, file).has(path));
      if (problem !== undefined) return blockedBy(problem);
      if (explainFailure === undefined) {
        const maps = new Map([...bundles].map(([mode, { map }]) => [mode, new SourceMap(map)]));
        explainFailure = explainer((id) => maps.get(modeOf(lab, id)), outline, {
          files: submission.files,
          given: manifest.given,
        });
      }
      return explainFailure(outcome);
    };
    const problems = shown(structural, blocking).map((one) => withFrame(one, submission.files));
    const examination = { code: { bundles, outline }, problems, explain };
    onReady(examination);
    gate.open();
    return {
      ...examination,
      judged: Object.keys(exports).length > 0 ? await judging : allBlocked(chosen, manifest.exports),
    };
  } catch (error) {
    types.stop();
    await cancel();
    throw error;
  }
}

/** One run of the type checker, on the files that some exports load. */
class TypeCheck {
  readonly #stop = new AbortController();

  constructor(
    readonly lab: JudgedLab,
    readonly submission: Submission,
    readonly options: JudgingOptions,
  ) {}

  async check(paths: readonly string[], bundles: Bundles): Promise<readonly Problem[]> {
    const only = new Set(paths.flatMap((path) => [...loadsOf(bundles, path)]));
    if (only.size === 0) return [];
    return findTypeErrors(this.submission.files, {
      only,
      node: this.lab.manifest.processes !== undefined,
      guardMs: TYPES_GUARD_MS * (this.options.patience ?? 1),
      signal: this.#stop.signal,
    });
  }

  stop(): void {
    this.#stop.abort();
  }
}

/** The files that run when the file `path` is loaded. */
function loadsOf(bundles: Bundles, path: string): ReadonlySet<string> {
  for (const { loads } of bundles.values()) {
    const found = loads.get(path);
    if (found !== undefined) return found;
  }
  return new Set();
}

/** The exports that load no file with a problem. */
function withoutProblems(
  exports: Readonly<Record<string, string>>,
  bundles: Bundles,
  problems: readonly Problem[],
): Readonly<Record<string, string>> {
  const broken = new Set(problems.map(({ path }) => path));
  return Object.fromEntries(
    Object.entries(exports).filter(([, file]) =>
      [...loadsOf(bundles, file)].every((path) => !broken.has(path)),
    ),
  );
}

/** The result if no file of the submission can be loaded. */
function allBlocked(chosen: readonly ExpectedCheck[], exports: Readonly<Record<string, string>>): Judged {
  const [missing = ''] = Object.keys(exports);
  const failure = { kind: 'missing-export', message: '', missing, frames: [], counterexample: [] } as const;
  return {
    outcomes: chosen.map(({ id }) => ({ id, verdict: 'fail', runs: 0, ms: 0, output: '', failure })),
    declared: chosen.map(({ id }) => id),
    starts: 0,
  };
}

function blockedBy({ path, line, column }: Problem): CheckFailure {
  const at = line > 0 ? `${path}:${line}` : path;
  const place = line > 0 ? { place: { path, line, column, fn: '' } } : {};
  return { kind: 'blocked', message: `${at} has an error`, counterexample: [], ...place };
}

/** Runs the structure check with the rules of the lab. */
export function inspect(submission: Submission, lab: JudgedLab, bundles?: Bundles): Promise<Structure> {
  return inspectStructure(submission.files, {
    allowPromises: promisesAllowed(lab.manifest, bundles),
    inProcess: inProcess(lab.manifest),
  });
}

/** Problems that keep the submission from running in one process. Files that are never loaded don't matter. */
export function loadingProblems(structure: Structure, bundles: Iterable<Bundle>): readonly Problem[] {
  const all = [...bundles];
  const loaded = new Set(all.flatMap(({ loads }) => [...loads.values()].flatMap((files) => [...files])));
  const problems = [...structureProblems(structure), ...all.flatMap((bundle) => bundle.problems)];
  return problems.filter(({ path }) => loaded.has(path));
}

/** The errors of the structure check, as problems. */
function structureProblems(structure: Structure): Problem[] {
  return structure.errors.map(({ rule, path, line, column, message, instead }) => ({
    kind: rule === 'syntax' ? 'syntax' : 'structure',
    path,
    line,
    column,
    message,
    ...(instead === '' ? {} : { instead }),
  }));
}

/**
 * Removes bundler errors that the structure check already reports for the same line, or for a file with a
 * syntax error.
 */
function shown(structural: readonly Problem[], problems: readonly Problem[]): readonly Problem[] {
  const counts = new Map<string, number>();
  return problems.filter((problem) => {
    const { kind, path, line } = problem;
    const isRepeated =
      (kind === 'syntax' || kind === 'bundle') &&
      !structural.includes(problem) &&
      structural.some((other) => other.path === path && (other.kind === 'syntax' || other.line === line));
    const count = counts.get(path) ?? 0;
    if (isRepeated || count === MAX_SHOWN) return false;
    counts.set(path, count + 1);
    return true;
  });
}

function withFrame(problem: Problem, files: readonly SourceFile[]): Result['problems'][number] {
  const text = files.find((file) => file.path === problem.path)?.text;
  if (text === undefined || problem.line === 0) return problem;
  return { ...problem, frame: codeFrame(text, problem.line, problem.column) };
}
