/** Types and formatting of traces. Pages import this in the browser, so it must not load Node modules or Zod. */

export type { Chain, Recording } from './diagnose/chain-records.ts';
export type { Evidence, Inbox, KeyStep } from './evidence/evidence.ts';
export { failingNode, inputOf, MAX_DRAWN_INPUTS } from './evidence/inbox.ts';
export { MAX_ROWS, stepsToShow } from './evidence/shown.ts';
export { groupBy, groupsOf, isCrashOrRestart, isLost, nameOf, sendOf } from './evidence/steps.ts';
export type { Choice } from './explore/choice.ts';
export type { PositionView } from './interactive/interactive-run.ts';
export type { SearchReport } from './interactive/violation-search.ts';
export type { HistoryReport } from './linearizability/history-report.ts';
export { formatCount, formatNumber } from './node/format-count.ts';
export type { FieldRow } from './node/state/fields.ts';
export { formatTree, hasNamedFields, type Tree } from './node/state/tree.ts';
export type { NetworkChange } from './sim/network/network-change.ts';
export { happenedBefore, renumber, runsHandler, typeOf } from './sim/traces/causal-past.ts';
export { beginsCut, cutBehind, withDownNodes } from './sim/traces/faults.ts';
export {
  FATES,
  formatEffect,
  formatKeys,
  formatMessage,
  formatStep,
  formatStepWithEffects,
  formatTrace,
  formatValue,
} from './sim/traces/format-trace.ts';
export { hasFirstChanges, logsAt, type NodeLog, withRecentSlots } from './sim/traces/shown-logs.ts';
export { branchOf, SECTIONS, type ShownState, type States, unpackStates } from './sim/traces/states.ts';
export type {
  JsonValue,
  StepDetails,
  Trace,
  TraceEffect,
  TraceEvent,
  TraceStep,
} from './sim/traces/trace.ts';
export type { Wire } from './sockets/wire/records.ts';
