/** Everything that the grader may import: loading and judging submissions. */

export { ExpectedCheck, Requirement } from './checks/expected.ts';
export { formatLoggedValue } from './checks/format-value.ts';
export { LabManifest, Mode } from './checks/manifest.ts';
export { CostReport } from './cluster/load/cost-report.ts';
export { Measurement } from './cluster/load/throughput.ts';
export { type ClusterJob, ClusterRecording } from './cluster/records.ts';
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
export { StepAnswer, StepRequest } from './interactive/protocol.ts';
export type { SessionView } from './interactive/session.ts';
export type { SearchReport } from './interactive/violation-search.ts';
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
export { type Confinement, confineJudges } from './judge/confinement.ts';
export { hasFinding } from './judge/findings.ts';
export { prepareJudgeProcesses, runJudgeProcess } from './judge/judge-process.ts';
export { KeptJudge } from './judge/kept-judge.ts';
export { JUDGE_HEAP_MIB } from './judge/node-options.ts';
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
export { inspectStructure, type Structure } from './load/inspect-structure.ts';
export { NotExamined, type Problem } from './load/problem.ts';
export {
  dropSecretVariables,
  LEARNERS,
  OWN_CODE_VARIABLE,
  secretsInReach,
  tokenVariable,
} from './load/source/foreign-code.ts';
export { originalsPath, readOriginals, withOriginals } from './load/source/given.ts';
export {
  builtFile,
  courseRoot,
  enterCourse,
  findCourse,
  hasCourse,
  isCourseEntered,
  toolRoot,
} from './load/source/installation.ts';
export { packageFolder } from './load/source/packages.ts';
export { canonicalCode, isSameCode } from './load/source/same-code.ts';
export {
  isCode,
  readSubmission,
  type SourceFile,
  type Submission,
  SubmissionError,
} from './load/source/submission.ts';
export { SourceMap } from './load/source-map.ts';
export { SUBMISSION_URL, submissionFrames } from './load/stack.ts';
export { isBlocking } from './load/structure/structure-error.ts';
export { checkTypes, STUDENT_COMPILER_OPTIONS } from './load/type-check.ts';
export { CPU_LIMIT_MS, formatStall } from './load/watchdog.ts';
export { BrokenGuarantee } from './node/guarantee.ts';
export type { Value } from './node/node.ts';
export { differenceOf, formatBoth } from './run/difference.ts';
export { Difference, isUnsafe, Replay, StopCause } from './run/failure.ts';
export { type SituationCount, sumSituations } from './sim/monitors/situations.ts';
export { fromJson, Trace, TraceStep } from './sim/traces/trace.ts';
export { StallSchema } from './sockets/reply-schema.ts';
export { Wire } from './sockets/wire/records.ts';
export { BARE_ENV, Child, type ChildEnd } from './system/child.ts';
export { editorDebuggerEnv } from './system/editor-debugger.ts';
export { cleanUpAtExit } from './system/interrupts.ts';
export { formatSilence, waitPatiently } from './system/machine-load.ts';
export { killGroup } from './system/process-tree.ts';

/** The exports of `dist/describe-checks.cjs`. */
export type DescribeChecks = typeof import('./programs/describe-checks.ts');
export { StateRecorder } from './sim/traces/state-recorder.ts';
