import {
  BrokenGuarantee,
  Budgets,
  CallPlace,
  Chain,
  Difference,
  Evidence,
  HistoryReport,
  InconclusiveCause,
  Replay,
  Requirement,
  Restart,
  StopCause,
  Trace,
  TraceStep,
  Wire,
} from 'harness/core';
import * as z from 'zod';
import { LAB_ID } from '../../course/policy/lab-id.ts';
import { LateRule } from '../../course/policy/late-rule.ts';
import { upgradeResult } from '../../files/formats/result.ts';
import { anyVersion } from '../../files/formats/versions.ts';

/** These become parts of paths, so they may contain nothing else. */
const LabId = z.string().regex(LAB_ID);
const CommitId = z.string().regex(/^([0-9a-f]{40}|[0-9a-f]{64})$/);
const Digest = z.string().regex(/^[\w-]+$/);

/** A place in the student's TypeScript, 1-based. */
const Place = z.object({
  path: z.string(),
  line: z.int(),
  column: z.int(),
  /** The function or method, such as `MonLeaderDetector.suspect`. */
  fn: z.string(),
});

/** Code that repeated runs point to. */
const Suspect = z.object({
  path: z.string(),
  line: z.int(),
  endLine: z.int().optional(),
  fn: z.string(),
  /** The evidence, as a clause. Without `evidence`, it is a phrase that continues "Line 7". */
  reason: z.string(),
  /**
   * `repair`: changing the line repairs the failure. `omission`: so does a new statement next to it. `removal`: it removed what a stalled
   * handler looks for. `frozen`: it kept the frozen value that the run tried to change. `missing`: it looked up an absent entry.
   * Only a suspect with evidence is marked.
   */
  evidence: z.enum(['repair', 'omission', 'removal', 'frozen', 'missing']).optional(),
  /** The line was edited since the student's last check. */
  isChanged: z.literal(true).optional(),
});
export type Suspect = z.infer<typeof Suspect>;

/** A likely slip that was found by reading the code. */
const Hint = z.object({
  path: z.string(),
  line: z.int(),
  message: z.string(),
  /** The function or method around it. */
  fn: z.string().optional(),
  /** `ran`: with its fix, the run of the failure that suspects this line passes. `unmatched` occurs only in stored results. */
  evidence: z.enum(['unmatched', 'ran']).optional(),
  isChanged: z.literal(true).optional(),
});

export const CheckFailure = z.object({
  /** `blocked`: a file that the check loads has one of the result's `problems`. */
  kind: z.enum([
    'expectation',
    'property',
    'thrown',
    'not-implemented',
    'missing-export',
    'check',
    'blocked',
  ]),
  message: z.string(),
  /** The name of the property or expectation that failed. */
  property: z.string().optional(),
  /** The guarantee of the lab that this run broke. `text` says what happened. */
  guarantee: BrokenGuarantee.optional(),
  /** The check belongs to an optional part, but this run didn't use it. So the harm counts as in a required part. */
  isWithoutPart: z.literal(true).optional(),
  /** The top-level code of a file threw or was stopped. */
  isWhileLoading: z.literal(true).optional(),
  /** This run broke no safety guarantee, but its first wrong step can lead to that. */
  isDangerous: z.literal(true).optional(),
  /** The requirement that was broken, if the check or the first wrong step names one. */
  requirement: z.string().optional(),
  /** The requirement that this run shows to be broken, if that is another one; `null` if it shows none. Points follow `requirement`. */
  quotes: z.string().nullable().optional(),
  cause: StopCause.optional(),
  expected: z.string().optional(),
  received: z.string().optional(),
  /** Where the two differ. It was found before they were shortened. */
  difference: Difference.optional(),
  place: Place.optional(),
  /** The check's last call of the submission, if nothing was thrown. */
  lastCall: Place.optional(),
  /** A function or method that was missing in this run, or returned the wrong kind of value. */
  mismatch: z.object({ name: z.string(), text: z.string() }).optional(),
  /** An error that a student's own test threw, with only its frames in test files. */
  testStack: z.string().optional(),
  /** The code to show instead of the places, most likely first. Empty: unknown. Absent: not searched for. */
  suspects: z.array(Suspect).optional(),
  /** In a stall: the last handler that got what was awaited and did nothing. `text` names the condition that stopped it. */
  ignored: z.object({ step: TraceStep, text: z.string() }).optional(),
  chain: Chain.optional(),
  /** The stack at the wrong effect or at the exception, the innermost call first. */
  callers: z.array(CallPlace).optional(),
  restart: Restart.optional(),
  /** Of a run with sockets. */
  wire: Wire.optional(),
  /** The smallest failing run, with a line for each call. */
  counterexample: z.array(z.string()),
  /** The requirements of the handout that may not be met. */
  requirements: z.array(Requirement).optional(),
  /** Where to look in the code, if a broken rule says more than the hint of the check. */
  hint: z.string().optional(),
  seed: z.int().optional(),
  /** Reproduces the run: the values of a property-based check, if they are plain JSON. */
  replay: Replay.optional(),
  /** A history that is not linearizable. */
  history: HistoryReport.optional(),
  /** Details of a simulated run. */
  run: z
    .object({
      steps: z.int(),
      /** Steps of the original run, before shrinking. */
      shrunkFrom: z.int().optional(),
      /** Shrinking was put off until the run is shown. */
      isUnshrunk: z.literal(true).optional(),
      /** The clients that got no answer, if no step broke a rule. */
      waitingClients: z.array(z.int()).readonly().optional(),
      /** The nodes sent more messages than the check's upper limit. */
      isTooCostly: z.literal(true).optional(),
      /** A stage whose feature the nodes used in this run, and which may be at fault. */
      laterStage: z.string().optional(),
      /** The steps that led to the violation. */
      trace: Trace.optional(),
      /** The numbers that the steps of `trace` have in the whole run, if they differ. */
      shownSteps: z.array(z.int()).readonly().optional(),
      /** The steps of `trace` that show the failure. */
      evidence: Evidence.optional(),
      /** The first step that broke a rule of the algorithm. */
      firstViolation: z
        .object({
          step: z.int(),
          node: z.int(),
          rule: z.string(),
          text: z.string(),
          /** The ids of the guarantees that it can lead to break. */
          explains: z.array(z.string()).readonly().optional(),
          /** Where the code requested the wrong effect, with its callers; or the handler that broke the rule. */
          places: z.array(Place),
        })
        .optional(),
    })
    .optional(),
});

const CheckResult = z.object({
  id: z.string(),
  part: z.string(),
  stage: z.string().optional(),
  title: z.string(),
  hint: z.string(),
  hidden: z.boolean(),
  /** A basic scenario: failing it limits the score. */
  isBasic: z.boolean().optional(),
  points: z.int(),
  /** With `deductions`, a failed check can earn points, and a passed one can lose some. */
  earned: z.int(),
  /** The requirements of the `deductions` that this check shares. */
  chargedFor: z.array(z.string()).optional(),
  /** `not-run`: excluded by --only, or the submission could not be judged. */
  verdict: z.enum(['pass', 'fail', 'inconclusive', 'not-run']),
  /** Counted budgets: runs of the body, simulated steps, and explored worlds. */
  runs: z.int(),
  ...Budgets.shape,
  /** Wall-clock time. It doesn't affect the verdict. */
  ms: z.int(),
  /** Output of the submission, truncated. */
  output: z.string(),
  failure: CheckFailure.optional(),
  /** Why the check is inconclusive. `reason` is a sentence for people. */
  cause: InconclusiveCause.optional(),
  reason: z.string().optional(),
  /** The size of an exploration. */
  note: z.string().optional(),
});

/** The failed check that limits the score or costs a whole part. */
const Reason = z.object({
  check: z.string(),
  /** The id of the guarantee that it broke. */
  guarantee: z.string().optional(),
  /** What happened, such as `nodes 0 and 2 decided different values`. */
  text: z.string(),
});

/** The cost of a broken requirement that did no harm. It is already subtracted from `earned` of the checks that saw it. A warning costs 0. */
const Deduction = z.object({
  requirement: z.string(),
  points: z.int(),
  /** The check that shows it. */
  check: z.string(),
  /** The wrong step, if that check passed. Otherwise the check has the failure. */
  failure: CheckFailure.optional(),
});

export const ResultProblem = z.object({
  /** `submission`: it can't be read, or has no files of the lab. */
  kind: z.enum(['missing', 'syntax', 'structure', 'types', 'bundle', 'submission']),
  path: z.string(),
  line: z.int(),
  column: z.int(),
  message: z.string(),
  /** The compiler's number for a type error. */
  code: z.int().optional(),
  /** Of a type error. 0: likely a typo, 2: only a type is missing, 1: any other. */
  rank: z.int().optional(),
  instead: z.string().optional(),
  /** The surrounding lines. */
  frame: z.string().optional(),
});

/** An instant in UTC. */
export const SubmissionTime = z.iso.datetime();

/** Added by official grading, outside the jail. */
const Grading = z.object({
  /** A GitHub login or a group of the lab. */
  owner: z.string().min(1),
  /** The graded commit, with 40 or 64 hexadecimal digits. Absent for a plain folder. */
  commit: CommitId.optional(),
  /** The path of a plain folder in submissions.csv. Absent for a commit, and for a folder without a row. */
  folder: z.string().optional(),
  /** When it was submitted, and where that time comes from. A commit's own date can be set to anything. */
  submittedAt: SubmissionTime.optional(),
  timeSource: z.enum(['push', 'workflow', 'canvas', 'staff', 'commit-unverified', 'none']),
  /** `none`: student code ran without a jail, so the result is unofficial. */
  sandbox: z.enum(['bubblewrap', 'none']),
  /** All seeds of the random checks. Only staff may see the secret ones. */
  seeds: z.array(z.int()).min(1),
  /** The random checks have made so many times their usual runs. Harm in the further ones is in `extra`. Absent if there is nothing to search for. */
  searchFactor: z.int().positive().optional(),
  hashes: z.object({
    /** SHA-256 of the student's files. */
    files: Digest,
    /** The same without line ends and trailing spaces, to find identical submissions. Absent for untouched starter code. */
    code: Digest.optional(),
    /** The same without comments and formatting. Absent for unreadable submissions, and in some stored results. */
    syntax: Digest.optional(),
    /** SHA-256 of checks, manifests and given files, and of the built harness and grader. */
    checks: z.string(),
    tool: z.string(),
  }),
  /** The student's files, so that reports can show them without reading the repository. */
  code: z.array(z.object({ path: z.string(), text: z.string() })).optional(),
});

/**
 * The result of judging one submission of one lab. It contains everything needed to repeat it, and
 * all other outputs are derived from it. Times are in ms, and points are whole numbers.
 */
export const Result = z.object({
  schema: z.literal('lab-result/1'),
  tool: z.object({ name: z.string(), version: z.string(), node: z.string() }),
  lab: z.object({
    id: LabId,
    title: z.string(),
    /** SHA-256 of manifest and checks. */
    hash: z.string(),
  }),
  submission: z.object({
    /** The path on the command line. */
    folder: z.string(),
    files: z.array(z.object({ path: z.string(), sha256: z.string() })),
    /** Files that are not graded. */
    outside: z.array(z.string()),
    /** The `flags` about the submission's files. In an official result, students see only these. */
    flags: z.array(z.string()).optional(),
    /** In a plain folder: the other files and folders that may be the work. A folder ends with `/`. */
    versions: z.array(z.string()).optional(),
  }),
  seed: z.int(),
  /** The pattern of --only. Then only matching checks count. */
  only: z.string().optional(),
  /** `public`: hidden checks are not available here. */
  scope: z.enum(['all', 'public']),
  /** Why this result is unofficial; empty if it is official. */
  unofficial: z.array(z.string()),
  /** Errors in files that checks load, which block these checks; or why the submission can't be read. */
  problems: z.array(ResultProblem),
  /** Type errors, and lines that use something unavailable. They block nothing. Official results have none. */
  warnings: z.array(ResultProblem).optional(),
  /** The slip that a failing run confirmed, and the causes of type errors. They never cost points. */
  hints: z.array(Hint).optional(),
  /** The score that counts. */
  points: z.int(),
  /** The sum of the checks, of the parts, and of the stages. Only for labs with guarantees. */
  pointsBeforeLimit: z.int().optional(),
  /** The course's setting when this was scored. Only for labs with guarantees. */
  safetyLimit: z.boolean().optional(),
  /** The score can't exceed these points until the check is fixed. Also present if the score is lower anyway. */
  limit: Reason.extend({ points: z.int() }).optional(),
  deductions: z.array(Deduction).optional(),
  /** Points of the checks in scope. */
  of: z.int(),
  /** Points of hidden checks, if they are not available here. */
  hiddenNotRun: z.int(),
  /** Students need more points than this to pass. */
  passAbove: z.number(),
  /** Students need at least these points. If present, `passAbove` is the highest whole score that fails. */
  passAt: z.number().optional(),
  /** Points alone don't pass this lab. */
  needsApproval: z.literal(true).optional(),
  /** There is no course, so reports say nothing about passing or grading. */
  isSelfStudy: z.literal(true).optional(),
  /** `passed` or `failed` if all checks ran, otherwise an estimate from the public points. */
  outlook: z.enum(['passed', 'failed', 'certain', 'possible', 'out-of-reach']),
  /** A check is inconclusive, and could get a verdict if it ran again. */
  provisional: z.boolean(),
  parts: z.array(
    z.object({
      id: z.string(),
      title: z.string(),
      points: z.int(),
      of: z.int(),
      /** Not counted in the result's points. */
      bonus: z.boolean().optional(),
      isOptional: z.boolean().optional(),
      /** This optional part broke a safety guarantee or fails a basic scenario, so none of its checks earn points. */
      forfeited: Reason.optional(),
    }),
  ),
  /** The steps in which the handout recommends building the lab. */
  stages: z.array(z.object({ id: z.string(), title: z.string(), points: z.int(), of: z.int() })).optional(),
  checks: z.array(CheckResult),
  /** Notes for staff and students: unexpected or duplicate checks, files outside the manifest. */
  flags: z.array(z.string()),
  /** How many days late a submission at `at` would be, by the public deadline. */
  lateness: z
    .object({
      deadline: z.string(),
      timeZone: z.string(),
      at: z.string(),
      days: z.int(),
      /** When submissions closed, if that is over. Extensions still apply. */
      closedSince: z.string().optional(),
      /** What late days do in this lab, if there are any. */
      rule: LateRule.optional(),
      /** If sections have their own deadlines, the fields above are those of the last one. */
      sections: z
        .array(
          z.object({
            section: z.string(),
            deadline: z.string(),
            days: z.int(),
            closedSince: z.string().optional(),
          }),
        )
        .optional(),
    })
    .optional(),
  /** Runs of property-based checks that don't affect the score: with new seeds of --runs, of saved failures, and of the longer search in official grading. */
  extra: z
    .object({
      seeds: z.int(),
      replayed: z.int(),
      /** Checks that searched again for a saved violation of a guarantee, because its run passes now. */
      searched: z.array(z.string()).optional(),
      /** Checks that were stopped before they ran with all seeds. */
      unfinished: z.int().default(0),
      failures: z.array(
        z.object({
          id: z.string(),
          title: z.string(),
          saved: z.boolean(),
          failure: CheckFailure,
        }),
      ),
    })
    .optional(),
  /** Only in official results. */
  grading: Grading.optional(),
  judgeStarts: z.int(),
});
export type Result = z.infer<typeof Result>;
export type CheckResult = z.infer<typeof CheckResult>;
export type CheckFailure = z.infer<typeof CheckFailure>;
export type Deduction = z.infer<typeof Deduction>;
export type Reason = z.infer<typeof Reason>;
export type ResultProblem = z.infer<typeof ResultProblem>;

/** Reads a result of any version. Marked as pure, so that upgrades are not part of the hash of the tool. */
export const StoredResult: z.ZodType<Result> = /* @__PURE__ */ anyVersion(
  'lab-result/1',
  Result,
  upgradeResult,
);
