/** Everything that the grader may import in Node: the core, and what needs files or processes. */

export { CostReport } from './cluster/load/cost-report.ts';
export { Measurement } from './cluster/load/throughput.ts';
export { type ClusterJob, ClusterRecording } from './cluster/records.ts';
export * from './core.ts';
export { type Confinement, confineJudges } from './host/node/confinement.ts';
export { StepAnswer, StepRequest } from './interactive/protocol.ts';
export type { SessionView } from './interactive/session.ts';
export type { SearchReport } from './interactive/violation-search.ts';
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
export { readSubmission } from './load/source/read-submission.ts';
export { checkTypes } from './load/type-check.ts';
export { StallSchema } from './sockets/reply-schema.ts';
export { BARE_ENV, Child, type ChildEnd } from './system/child.ts';
export { editorDebuggerEnv } from './system/editor-debugger.ts';
export { cleanUpAtExit } from './system/interrupts.ts';
export { waitPatiently } from './system/machine-load.ts';
export { killGroup } from './system/process-tree.ts';

/** The exports of `dist/describe-checks.cjs`. */
export type DescribeChecks = typeof import('./programs/describe-checks.ts');
