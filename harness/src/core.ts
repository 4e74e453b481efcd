/** What the grader may import both in Node and in a browser: loading and judging submissions. */

export { sha256 } from '#host/hash';
export { coreCount } from '#host/judges';
export { loadParser } from '#host/parser';
export { isDeepStrictEqual } from '#host/values';
export { ExpectedCheck, Requirement } from './checks/expected.ts';
export { formatLoggedValue } from './checks/format-value.ts';
export { LabManifest, Mode } from './checks/manifest.ts';
export { CallPlace, Chain, type Disk, Restart } from './diagnose/chain-records.ts';
export { scaleDelays } from './diagnose/delays.ts';
export {
  type Diagnosis,
  type DiagnosisRequest,
  LineChange,
  Lines,
  Mutation,
  Planted,
  PlantRequest,
  Prediction,
} from './diagnose/records.ts';
export { withInsertions } from './diagnose/sites.ts';
export { Evidence } from './evidence/evidence.ts';
export { Choice, choicesAlong } from './explore/choice.ts';
export {
  type Bundles,
  bundleForModes,
  exportsFor,
  inProcess,
  modesOf,
  problemsIn,
  promisesAllowed,
} from './judge/bundles.ts';
export { changedFunctions } from './judge/changed-functions.ts';
export { hasFinding } from './judge/findings.ts';
export { JUDGE_HEAP_MIB, prepareJudgeProcesses, runJudgeProcess } from './judge/judge-process.ts';
export { KeptJudge } from './judge/kept-judge.ts';
export {
  Budgets,
  budgetsOf,
  type CheckJob,
  type Finding,
  InconclusiveCause,
  type JobCode,
  Outcome,
} from './judge/records.ts';
export { type Judgement, runChecks, type SupervisorOptions } from './judge/supervisor.ts';
export { checkLinearizability } from './linearizability/check.ts';
export { HistoryReport } from './linearizability/history-report.ts';
export { type KeyValueInput, keyValue } from './linearizability/key-value.ts';
export type { History, Operation } from './linearizability/operation.ts';
export { type CasRegisterInput, casRegister, type RegisterValue } from './linearizability/register.ts';
export { type Bundle, bundleSubmission } from './load/bundle.ts';
export { STUDENT_COMPILER_OPTIONS } from './load/compiler-options.ts';
export { inspectStructure, type Structure } from './load/inspect-structure.ts';
export { NotExamined, type Problem } from './load/problem.ts';
export { basenameOf, dirnameOf, joinPath } from './load/source/paths.ts';
export { canonicalCode, isSameCode } from './load/source/same-code.ts';
export {
  isCode,
  type SourceFile,
  type Submission,
  SubmissionError,
} from './load/source/submission.ts';
export { SourceMap } from './load/source-map.ts';
export { SUBMISSION_URL, submissionFrames } from './load/stack.ts';
export { CPU_LIMIT_MS, formatSilence, formatStall } from './load/stall.ts';
export { isBlocking } from './load/structure/structure-error.ts';
export { describeTypeError, withoutConsequences } from './load/type-advice.ts';
export { BrokenGuarantee } from './node/guarantee.ts';
export type { Value } from './node/node.ts';
export { differenceOf, formatBoth } from './run/difference.ts';
export { Difference, isUnsafe, Replay, StopCause } from './run/failure.ts';
export { type SituationCount, sumSituations } from './sim/monitors/situations.ts';
export { StateRecorder } from './sim/traces/state-recorder.ts';
export { fromJson, Trace, TraceStep } from './sim/traces/trace.ts';
export { Wire } from './sockets/wire/records.ts';
