/** Why a submission is checked. Only `planCheck` looks at this. */
import type { SourceFile, Structure } from 'harness/runtime';
import type { SavedFailure } from '../result/failure-record.ts';
import type { JudgingRequest } from '../result/judging-records.ts';

export type Purpose = Asked | InDebugger | InCi | OwnTests | Demo | Official;

/** What a student can ask for with `--check` and `--replay`. */
export type Asked = StudentCheck | FindFailure | ReplayFailure;

/** A group's own earlier lab, which is bundled with a later one. Paths are relative to the folder of the later lab. */
export interface OwnLab {
  readonly files: readonly SourceFile[];
  readonly exports: Readonly<Record<string, string>>;
  /** The positions of the functions in `files`. */
  readonly outline: Structure['outline'];
}

interface StudentChoices {
  /** The checks use this instead of the given solution of the earlier lab. */
  readonly own?: OwnLab | undefined;
  /** Report the prints of all checks, and not only of those that fail. */
  readonly showsPrints?: boolean | undefined;
  /** Without `showsPrints`: also report the prints of one run of each check that passes. */
  readonly samplesPrints?: boolean | undefined;
  /** Shrink every failure, and not only the one to fix next. */
  readonly shrinksAll?: boolean | undefined;
}

/** `--check`, also in each round of `--watch`. */
export interface StudentCheck extends StudentChoices {
  readonly type: 'check';
  /** Run only the checks of this stage, or those whose id, title or part has this word. */
  readonly only?: string | undefined;
  readonly seed?: number | undefined;
  /** Also run the random checks with this many new seeds, for no points. */
  readonly freshSeedCount?: number | undefined;
  /** Make the longer search of official grading, and explore without the usual bounds. */
  readonly isDeep?: boolean | undefined;
  /** Repeat this failure before all checks, and report its verdict at once. */
  readonly first?: SavedFailure | undefined;
}

/** `--replay` for a name without a saved failure. */
export interface FindFailure extends StudentChoices {
  readonly type: 'find';
  /** The check that can find the failure. Without it all checks run, because any of them can see a wrong step. */
  readonly check: string | undefined;
}

/** `--replay` for a saved failure. */
export interface ReplayFailure extends StudentChoices {
  readonly type: 'replay';
  readonly failure: SavedFailure;
}

/** `--debug`, and F5 in the editor. */
interface InDebugger {
  readonly type: 'debugger';
  /** Where the judge waits for the debugger, such as `127.0.0.1:9229`. */
  readonly address: string;
  readonly of: Asked;
}

/** The feedback on a push. */
interface InCi {
  readonly type: 'ci';
}

/** `--test`: the student's scenarios, which the caller has added to the lab's checks. */
export interface OwnTests {
  readonly type: 'own-tests';
  readonly ids: readonly string[];
  readonly seed: number | undefined;
  readonly showsPrints: boolean;
}

/** `npm run demo`, which neither reads nor writes `.lab/`. */
interface Demo {
  readonly type: 'demo';
}

/** Official grading, inside the jail. */
export interface Official extends Omit<JudgingRequest, 'lab' | 'files' | 'safetyLimit' | 'suggestEdits'> {
  readonly type: 'official';
}
