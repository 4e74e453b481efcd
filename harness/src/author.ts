/** Everything that lab manifests and checks may import from the harness. */
export { default as fc } from 'fast-check';
export { type Copy, type Disk, restartCopy } from './checks/crashes/copy.ts';
export { type CrashStory, sweepCrashes } from './checks/crashes/crash-sweep.ts';
export {
  type DiskStory,
  type Doubt,
  type Questioner,
  questionDisks,
} from './checks/crashes/question-disks.ts';
export { consoleOfRun, note } from './checks/current-run.ts';
export { expect } from './checks/expect.ts';
export { expectFields } from './checks/expect-fields.ts';
export { canReach, type Depth, type Exploration, exploration, explore, reach } from './checks/exploration.ts';
export { formatNodes } from './checks/format-nodes.ts';
export { formatValue, nameInLog } from './checks/format-value.ts';
export { GuaranteeMonitor } from './checks/guarantee-monitor.ts';
export { type Choices, Interleaving, interleavings } from './checks/interleaving.ts';
export { type Body, type CheckText, checksOf, labTest } from './checks/lab-test.ts';
export { listener, type ObservedCall } from './checks/listener.ts';
export { defineLab, type LabManifest, type PartInput } from './checks/manifest.ts';
export { optionalFeature } from './checks/optional-feature.ts';
export { adversaryOf, scenariosOf } from './checks/own-scenario.ts';
export { property, series } from './checks/property.ts';
export { requirement } from './checks/requirement.ts';
export { type ScenarioOptions, simulate } from './checks/simulate.ts';
export type { Students } from './checks/students.ts';
export { type ClusterDefinition, defineCluster } from './cluster/definition.ts';
export type {
  CheckedGuarantee,
  Explained,
  ProgressGuarantee,
  SafetyGuarantee,
  ShownFact,
} from './explore/checked-guarantee.ts';
export type { Result } from './explore/result.ts';
export { invariantOf } from './explore/stage.ts';
export {
  type Collection,
  type Indicated,
  indications,
  type Observer,
  observer,
} from './explore/worlds/observer.ts';
export type { Predicate, WorldView } from './explore/worlds/property.ts';
export { agreement, type Decision } from './guarantees/agreement.ts';
export { exactlyOnce } from './guarantees/exactly-once.ts';
export { linearizabilityOfEvents } from './guarantees/linearizability.ts';
export { linearizability } from './guarantees/linearizability-of-operations.ts';
export { termination } from './guarantees/termination.ts';
export { validity } from './guarantees/validity.ts';
export { emittedValues, type NodeValue, requestedValues } from './guarantees/values.ts';
export { bank } from './linearizability/bank.ts';
export { checkLinearizability, type Verdict } from './linearizability/check.ts';
export type { HistoryFormat } from './linearizability/format-violation.ts';
export { expectLinearizable } from './linearizability/history-report.ts';
export { keyValue } from './linearizability/key-value.ts';
export { IMPOSSIBLE, type Model } from './linearizability/model.ts';
export type { History, Operation } from './linearizability/operation.ts';
export { casRegister, register } from './linearizability/register.ts';
export type { Effect } from './node/effect.ts';
export { formatCount } from './node/format-count.ts';
export type { Claim, Guarantee } from './node/guarantee.ts';
export type { NodeEvent } from './node/handlers.ts';
export { facade, hardenClass } from './node/harden.ts';
export type { Env, Message, NodeId, Value } from './node/node.ts';
export { hideClass } from './node/state/hidden-classes.ts';
export type { Answer, Clients, ClientsOptions } from './sim/clients.ts';
export type { OwnMoves } from './sim/faults/adversary.ts';
export type { AdversaryFault } from './sim/faults/adversary-plan.ts';
export { type AdversaryOptions, adversaries } from './sim/faults/random-adversaries.ts';
export { type FaultKind, type ScheduleOptions, schedules } from './sim/faults/random-schedules.ts';
export { nodeCountOf, type Reign, type ReignDice, type ReignsOptions, reigns } from './sim/faults/reigns.ts';
export type { Fault, Schedule } from './sim/faults/schedule.ts';
export type { ClientMark, Monitor, ObservedStep, Violation, Witness } from './sim/monitors/monitor.ts';
export { type Mistake, type Rule, ruleChecker, ruleMonitor } from './sim/monitors/rules.ts';
export { pickMessage, recordSent, type SentMessage } from './sim/monitors/sent-messages.ts';
export type { Situation } from './sim/monitors/situations.ts';
export { type Dice, diceOf } from './sim/random/dice.ts';
export type { Scenario, SentCount } from './sim/scenario.ts';
export type { SizeByPart } from './sim/size-by-part.ts';
export type { RunView, ShownLog } from './sim/traces/run-view.ts';
export type { CalmEnding, Holds, MovingLimit, TimeLimit } from './sim/waiting.ts';
export {
  type DatagramConditions,
  datagramConditions,
  RELIABLE,
  type TcpConditions,
  type TcpOptions,
  tcpConditions,
} from './sockets/conditions.ts';
export { ConnectionClosed } from './sockets/errors.ts';
export type { StudentProcess } from './sockets/student-process.ts';
export type { TcpPeer } from './sockets/tcp-peer.ts';
export type { TcpProxy } from './sockets/tcp-proxy.ts';
export type { UdpPeer } from './sockets/udp-peer.ts';

// Further types that the signatures above mention.

export type { AttackOptions, OwnScenarioOptions } from './checks/own-scenario.ts';
export type { Arbitraries, Property } from './checks/property.ts';
export type { CostDefinition, LoadDefinition, MessageCount, Workload } from './cluster/definition.ts';
export type {
  ClusterView,
  ConsoleAnswer,
  ConsoleWord,
  LabConsole,
  NodeFacts,
  TypedJson,
} from './cluster/lab-console.ts';
export type { FactObserver } from './explore/checked-guarantee.ts';
export type { Stages as StagedSearch } from './explore/explore.ts';
export type { WalkOptions } from './explore/fresh/random-walks.ts';
export type { Envelope } from './explore/networks/envelopes.ts';
export type { Links, NetworkKind } from './explore/networks/network.ts';
export type { Ended, SearchFailure, StartState } from './explore/result.ts';
export type { SearchOrder } from './explore/search/search.ts';
export type {
  CrashLimit,
  Exploration as SearchOptions,
  Goal,
  Invariant,
  Setup,
  Stage as SearchStage,
} from './explore/stage.ts';
export type { StateOrder } from './explore/worlds/node-states.ts';
export type { StateMachine } from './explore/worlds/observer.ts';
export type { InspectableNode, MakeNode, ScenarioEvent } from './explore/worlds/setup.ts';
export type { EffectDetails, Event as SearchEvent, Step } from './explore/worlds/step.ts';
export type { AgreementOptions } from './guarantees/agreement.ts';
export type { ClientEvent } from './guarantees/client-log.ts';
export type { ExactlyOnceOptions } from './guarantees/exactly-once.ts';
export type { LinearizabilityOptions } from './guarantees/linearizability.ts';
export type { TerminationOptions } from './guarantees/termination.ts';
export type { ValidityOptions } from './guarantees/validity.ts';
export type { DecisionOrProposal, GuaranteeName } from './guarantees/values.ts';
export type { BankInput, BankState } from './linearizability/bank.ts';
export type { CheckOptions } from './linearizability/check.ts';
export type { KeyValueInput } from './linearizability/key-value.ts';
export type { LookAhead } from './linearizability/model.ts';
export type { Part as HistoryPart } from './linearizability/operation.ts';
export type { Linearized } from './linearizability/part-search.ts';
export type { CasRegisterInput, RegisterInput, RegisterValue } from './linearizability/register.ts';
export type { Mismatch } from './node/contract.ts';
export type { NodeHandlers } from './node/handlers.ts';
export type { Storage } from './node/node.ts';
export type { Snapshot } from './node/state/snapshot.ts';
export type { Branch, Tree } from './node/state/tree.ts';
export type { PropertyViolation } from './sim/engine/errors.ts';
export type { CrashChooser, Router } from './sim/engine/simulation-options.ts';
export type { Waiting } from './sim/engine/topic.ts';
export type { AdversaryPlan, Move } from './sim/faults/adversary-plan.ts';
export type { Conditions, Delay } from './sim/network/network.ts';
export type { LinkFault } from './sim/network/network-change.ts';
export type { JsonValue, LogEntry, LogWords, TraceStep } from './sim/traces/trace.ts';
export type { Break, Corruption, Direction, Fate } from './sockets/conditions.ts';
export type { HttpResponse } from './sockets/http-request.ts';
export type { RemoteError, Reply } from './sockets/protocol.ts';
export type { ProcessListener } from './sockets/runner-process.ts';
export type { RunContext } from './sockets/student-process.ts';
export type { TcpListener } from './sockets/tcp-listener.ts';
export type { Parsed } from './sockets/tcp-peer.ts';
export type { UdpProxy } from './sockets/udp-proxy.ts';
