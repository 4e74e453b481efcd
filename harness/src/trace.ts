/** Types and formatting of traces. Pages import this in the browser, so it must not load Node modules or Zod. */

export * from './deprecated/trace.ts';
export type { Evidence, KeyStep } from './evidence/evidence.ts';
export { groupBy, nameOf } from './evidence/steps.ts';
export type { Choice } from './explore/choice.ts';
export type { PositionView } from './interactive/interactive-run.ts';
export type { SessionView } from './interactive/session.ts';
export type { SearchReport } from './interactive/violation-search.ts';
export type { HistoryReport } from './linearizability/history-report.ts';
export { happenedBefore } from './sim/causal-past.ts';
export {
  FATES,
  formatEffect,
  formatMessage,
  formatNetworkChange,
  formatStep,
  formatStepWithEffects,
  formatTrace,
  formatValue,
} from './sim/format-trace.ts';
export type { LinkFault, NetworkChange } from './sim/network-change.ts';
export { logsAt, type NodeLog } from './sim/shown-logs.ts';
export type { JsonValue, StepDetails, Trace, TraceEffect, TraceEvent, TraceStep } from './sim/trace.ts';
