/** Names of earlier releases in `harness/author`. */
import { note } from '../checks/current-run.ts';
import { nameInLog } from '../checks/format-value.ts';
import type { ObservedCall } from '../checks/listener.ts';
import type { HistoryFormat } from '../linearizability/format-violation.ts';
import { hardenClass } from '../node/harden.ts';
import { PropertyViolation } from '../sim/engine/errors.ts';
import type { ObservedStep, Violation } from '../sim/monitors/monitor.ts';
import { RELIABLE, RELIABLE_DATAGRAMS } from '../sockets/conditions.ts';
import { ConnectionClosed } from '../sockets/errors.ts';
import type { RunContext } from '../sockets/student-process.ts';

export type { ScenarioOptions as CurrentScenarioOptions } from '../checks/simulate.ts';
export type { Stage as CurrentSearchStage } from '../explore/stage.ts';
export type { ScheduleOptions as CurrentScheduleOptions } from '../sim/faults/random-schedules.ts';
// This one is current, but release 10 gave its observer other facts.
export { linearizability } from './linearizability.ts';
export { defineHidden, type HiddenManifest, type LabManifest } from './manifest.ts';
// These three are current, but their old options need other types.
export {
  datagramConditions,
  type ScheduleOptions,
  schedules,
  type TcpOptions,
  tcpConditions,
} from './options.ts';
export type { Names as OldNames, WithOldNames } from './rename.ts';

/** @deprecated Use `RELIABLE`. */
export const CALM = RELIABLE;
/** @deprecated Call `udpProxy` without conditions. */
export const CALM_DATAGRAMS = RELIABLE_DATAGRAMS;
/** @deprecated Use `ConnectionClosed`. */
export const ConnectionOver = ConnectionClosed;
export type ConnectionOver = ConnectionClosed;
/** @deprecated Use `expect`, or the expectations of a `Scenario`. */
export const PropertyBroken = PropertyViolation;
export type PropertyBroken = PropertyViolation;
/** @deprecated Use `hardenClass`. */
export const closeClass = hardenClass;
/** @deprecated Use `nameInLog`. */
export const nameInStories = nameInLog;
/** @deprecated Use `note`. */
export const tell = note;
/** @deprecated Use `Violation`. */
export type Breach = Violation;
/** @deprecated Use `ObservedCall`. */
export type Heard = ObservedCall;
/** @deprecated Use `ObservedStep`. */
export type Observed = ObservedStep;
/** @deprecated Let `StudentProcess.run` infer it. */
export type Stage<S, State> = RunContext<S, State>;
/** @deprecated Use `HistoryFormat`. */
export type Words<Input, Output, State> = HistoryFormat<Input, Output, State>;
