import type { Effect } from '../../node/effect.ts';
import type { NodeEvent } from '../../node/handlers.ts';
import type { NodeId } from '../../node/node.ts';
import type { RunView } from '../traces/run-view.ts';

/** One step of a node, as a monitor sees it. */
export interface ObservedStep {
  readonly node: NodeId;
  /** Virtual time in ms. */
  readonly time: number;
  readonly event: NodeEvent;
  /** The effects that the handler asked for; none for a crash. */
  readonly effects: readonly Effect[];
  /** How many effects are carried out: fewer than all if the node crashes between two of them. */
  readonly done: number;
  /** The node after the handler: an object of the submission, so read its fields with care. Absent in an exploration. */
  readonly state?: object;
}

/** A step that broke a rule of the algorithm. */
export interface Violation {
  /** The rule's short name, such as `answer-requests`. */
  readonly rule: string;
  /** The mistake, with values, to be read after "node 3": `set its timer to 100 ms; expected 200 ms`. */
  readonly text: string;
  /** The functions that the rule is about, such as `EvtFailureDetector.onTimer`. Reports name the first one that exists. */
  readonly handlers: readonly string[];
  /** Where to look in the code. Without it, reports show the hint of the check. */
  readonly hint?: string;
  /** The requirement of the handout that the step breaks, such as `3.6`. */
  readonly requirement?: string;
  /** The requirement to quote if `requirement` doesn't describe this mistake; `null` if none does. Points follow `requirement`. */
  readonly quotes?: string | null | undefined;
  /** The step contradicts one before a crash. That need not be the cause, so reports don't quote `requirement`. */
  readonly isAcrossCrash?: true;
  /** The ids of the guarantees that this step can lead to break. See `Rule`. */
  readonly explains?: readonly string[];
  /** For a rule without `explains`: it only names the wrong step of a failure. No adversary searches on from that step. */
  readonly isPassive?: true;
  /** A dangerous rule that the same step breaks. If this violation is only a warning, it would otherwise hide that one. */
  readonly alsoBroken?: Violation | undefined;
  /** Index of the wrong effect, if there is one. */
  readonly effect?: number;
  /** The wrong field of that effect's message or timer or, without `effect`, of the node. Without it, reports follow the conditions that led to the effect. */
  readonly field?: string | undefined;
  /** The type of the message or indication that is missing. Reports look for the code that would send or emit it. */
  readonly due?: string | undefined;
  /** `effect` relies on state that the node has not put or synced. Reports then quote no condition. */
  readonly isUnstored?: boolean;
  /** Further steps that `text` names, such as the earlier vote. Reports show them, with a witness's effect, and skip `undefined`. */
  readonly named?: readonly (ObservedStep | Witness | undefined)[] | undefined;
  /** An earlier effect that `effect` contradicts. Either can be the mistake, so reports mark both, and quote the line of each. */
  readonly contradicts?: Witness | undefined;
  /** The earlier step with the mistake. `effect` is about it. */
  readonly cause?: ObservedStep;
  /** The rule requires progress: it only holds while the network delivers messages. */
  readonly liveness?: true;
  /** For a liveness rule: message types and timers, such as heartbeats, whose steps the counterexample omits. The `background` of a view replaces it. */
  readonly background?: readonly string[];
}

/** One of the events that break a guarantee together. */
export interface Witness {
  readonly step: ObservedStep;
  /** One of the step's effects, if the others don't matter. */
  readonly effect?: Effect | undefined;
  readonly mark?: ClientMark | undefined;
}

/** A witness, by the numbers of its step and effect. */
export interface ConflictEvent {
  readonly step: number;
  readonly effect?: number;
  readonly mark?: ClientMark;
}

/** The request or the answer of an operation that a failure names. */
export interface ClientMark {
  readonly client: string;
  /** Such as `A`. Empty if the failure names no other operation. */
  readonly name: string;
  readonly isAnswer: boolean;
}

/**
 * Watches the steps of all nodes and names the first one that breaks a rule (runtime verification; cf. Havelund and Rosu 2001).
 * Each run needs a new monitor. A silent monitor proves nothing: it only knows its own rules.
 */
export interface Monitor {
  /** Takes the next step of the run and returns the rule that it broke, if any. Steps after a violation are passed too. */
  step(observed: ObservedStep): Violation | undefined;
  /** The events that broke the guarantee with this id, if this monitor judges it. Reports show their steps. */
  witnesses?(guarantee: string): readonly Witness[];
  /** What these events show, if that says more than the verdict. */
  explanation?(guarantee: string): string | undefined;
  /** Adds clients and logs to the pictures of the runs that it watches. */
  readonly view?: RunView;
}
