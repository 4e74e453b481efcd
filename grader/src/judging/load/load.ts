/** The step that bundles a submission and checks its structure. An error blocks only the checks that load its file. */
import {
  type Bundles,
  bundleForModes,
  inProcess,
  inspectStructure,
  NotExamined,
  type Problem,
  promisesAllowed,
  type SourceFile,
  SourceMap,
  type Structure,
  type Submission,
} from 'harness/core';
import type { JudgedLab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import type { LoadPlan } from '../plan/plan.ts';
import type { Outline } from '../result/outline.ts';
import type { CheckFailure, Result } from '../result/schema.ts';
import { type Locate, locator } from './locate.ts';
import { loadingProblems, shownProblems, structureWarnings } from './problems.ts';

type Exports = Readonly<Record<string, string>>;

/** A submission that a judge can run. */
export interface Bundled {
  /** The lab's manifest here also lists the exports of the group's own earlier lab. */
  readonly lab: JudgedLab;
  readonly bundles: Bundles;
}

/** A submission whose structure is checked. Its bundles lack the exports that load a file with an error. */
export interface Code extends Bundled {
  readonly files: readonly SourceFile[];
  /** The files of the group's own earlier lab, if the checks use it. */
  readonly earlierFiles: readonly SourceFile[];
  readonly outline: Outline;
  /** Errors in files that checks load. */
  readonly problems: Result['problems'];
  /** Lines that use something unavailable, or change a module's state. They block nothing. */
  readonly warnings: readonly Problem[];
  /** The files that the checks can load. */
  readonly loaded: ReadonlySet<string>;
  /** Whether errors block every export. */
  readonly isBlocked: boolean;
  readonly locate: Locate;
}

/**
 * Loading has two stages, because the structure check is slow, and judges can begin without it. Each stage starts when it is first asked
 * for, and throws `NotExamined` if a tool gives no answer.
 */
export class Loading {
  readonly #submission: Submission;
  readonly #plan: LoadPlan;
  readonly #lab: JudgedLab;
  #filesToBundle: readonly SourceFile[];
  #bundled: Promise<Bundled> | undefined;
  #code: Promise<Code> | undefined;

  constructor(submission: Submission, plan: LoadPlan) {
    const { lab, own } = plan;
    const exports = { ...lab.manifest.exports, ...own?.exports };
    this.#submission = submission;
    this.#plan = plan;
    this.#lab = { ...lab, manifest: { ...lab.manifest, exports } };
    this.#filesToBundle = submission.files;
  }

  /** The submission as it is written, with all its exports. */
  bundled(): Promise<Bundled> {
    this.#bundled ??= this.#bundle(this.#lab.manifest.exports)
      .catch((error: unknown) => this.#bundleWithoutDeepFiles(error))
      .then((bundles) => ({ lab: this.#lab, bundles }));
    return this.#bundled;
  }

  /** If no error blocks a check, its bundles are the same object as those of `bundled`. */
  code(): Promise<Code> {
    this.#code ??= this.bundled().then((bundled) => this.#inspect(bundled));
    return this.#code;
  }

  #bundle(exports: Exports): Promise<Bundles> {
    const { own, allowsBreakpoints } = this.#plan;
    return bundleForModes(
      [...this.#filesToBundle, ...(own?.files ?? [])],
      { ...this.#lab.manifest, exports },
      allowsBreakpoints ? { debuggerFolder: this.#submission.folder } : {},
    );
  }

  /** A deeply nested file crashes the bundler. Checks that don't load it can still run. Any other `error` is thrown again. */
  async #bundleWithoutDeepFiles(error: unknown): Promise<Bundles> {
    const { files } = this.#submission;
    const { errors } = await inspect(this.#submission, this.#lab);
    const isTooDeep = (file: SourceFile): boolean =>
      errors.some(({ rule, path }) => rule === 'too-deep' && path === file.path);
    if (!(error instanceof NotExamined) || !files.some(isTooDeep)) throw error;
    this.#filesToBundle = files.map((file) =>
      isTooDeep(file) ? { ...file, text: 'module.exports = {};' } : file,
    );
    return this.#bundle(this.#lab.manifest.exports);
  }

  async #inspect(whole: Bundled): Promise<Code> {
    const { lab } = whole;
    const { files } = this.#submission;
    const { own } = this.#plan;
    const structure = await inspect(this.#submission, lab, whole.bundles);
    const blocking = loadingProblems(structure, whole.bundles);
    const blocked = blockedExports(whole, blocking);
    const usable = Object.entries(lab.manifest.exports).filter(([name]) => !blocked.has(name));
    const bundles = blocking.length === 0 ? whole.bundles : await this.#bundle(Object.fromEntries(usable));
    const loaded = new Set(usable.flatMap(([, file]) => [...loadsOf(whole.bundles, file)]));
    const outline = [...structure.outline, ...(own?.outline ?? [])];
    return {
      lab,
      bundles,
      files,
      earlierFiles: own?.files ?? [],
      outline,
      problems: shownProblems(blocking, files),
      warnings: structureWarnings(structure).filter(({ path }) => loaded.has(path)),
      loaded,
      isBlocked: usable.length === 0,
      locate: locatorOf({ lab, bundles, files, outline }, blocked),
    };
  }
}

/** Runs the structure check with the rules of the lab. */
export function inspect(submission: Submission, lab: JudgedLab, bundles?: Bundles): Promise<Structure> {
  return inspectStructure(submission.files, {
    allowPromises: promisesAllowed(lab.manifest, bundles),
    inProcess: inProcess(lab.manifest),
  });
}

/** The exports that load a file with a problem, each with the first such problem. */
function blockedExports(
  { lab, bundles }: Bundled,
  problems: readonly Problem[],
): ReadonlyMap<string, Problem> {
  const blocked = new Map<string, Problem>();
  for (const [name, file] of Object.entries(lab.manifest.exports)) {
    const problem = problems.find(({ path }) => loadsOf(bundles, file).has(path));
    if (problem !== undefined) blocked.set(name, problem);
  }
  return blocked;
}

/** The files that run when the file `path` is loaded. */
function loadsOf(bundles: Bundles, path: string): ReadonlySet<string> {
  for (const { loads } of bundles.values()) {
    const found = loads.get(path);
    if (found !== undefined) return found;
  }
  return new Set();
}

/** A check that misses a blocked export fails at the error that blocks it. Source maps are parsed only once another check fails. */
function locatorOf(
  { lab, bundles, files, outline }: Pick<Code, 'lab' | 'bundles' | 'files' | 'outline'>,
  blocked: ReadonlyMap<string, Problem>,
): Locate {
  let locate: Locate | undefined;
  return (outcome) => {
    if (outcome.failure === undefined) return undefined;
    const problem = blocked.get(outcome.failure.missing ?? '');
    if (problem !== undefined) return blockedBy(problem);
    if (locate === undefined) {
      const maps = new Map([...bundles].map(([mode, { map }]) => [mode, new SourceMap(map)]));
      locate = locator((id) => maps.get(modeOf(lab, id)), outline, { files, given: lab.manifest.given });
    }
    return locate(outcome);
  };
}

function blockedBy({ path, line, column }: Problem): CheckFailure {
  const at = line > 0 ? `${path}:${line}` : path;
  const place = line > 0 ? { place: { path, line, column, fn: '' } } : {};
  return { kind: 'blocked', message: `${at} has an error`, counterexample: [], ...place };
}
