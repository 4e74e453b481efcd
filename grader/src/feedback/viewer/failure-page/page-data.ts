import type { HistoryReport, Recording, States, Trace } from 'harness/trace';
import type { Explanation } from '../../explanation/explanation.ts';
import { type Key, labelOf, type MessageLabels, type MessageRoles, type Run } from '../../picture/run.ts';
import type { StudentFiles } from '../code/code-view.tsx';

/** The data of the page for one run, embedded as JSON. */
export interface PageData extends StudentFiles {
  readonly lab: string;
  readonly check: string;
  readonly title: string;
  readonly trace?: Trace;
  readonly labels?: MessageLabels | undefined;
  readonly roles?: MessageRoles | undefined;
  /** The steps of `trace` that the explanation is about. */
  readonly keys?: readonly Key[] | undefined;
  readonly prints?: readonly string[];
  /** What a run without a failure shows. */
  readonly description?: string | undefined;
  /** In the example of some requirements: how the run ends without them. */
  readonly lesson?: {
    readonly harm: string;
    readonly requirements: readonly { readonly id: string; readonly text: string }[];
    readonly notation?: string | undefined;
  };
  /** All examples of the lab, including this one. */
  readonly examples?: readonly PageData[];
  /** Set on a course's site. There, an example is large enough for a lecture hall, and links to its requirements. */
  readonly site?: { readonly handoutUrl: string };
  /** Its steps have the numbers of `trace`. */
  readonly explanation?: Explanation | undefined;
  /** The code that ran, for the debugger. Its steps have the numbers of `trace`. */
  readonly recording?: Recording | undefined;
  /** Its steps have the numbers of `trace`, or without one, those of `recording`. */
  readonly states?: States | undefined;
  /** The command that repeats the run. */
  readonly replay?: string | undefined;
  readonly wrong?: { readonly step: number; readonly node: number; readonly text: string } | undefined;
  /** A client history that is not linearizable. */
  readonly history?: HistoryReport | undefined;
  /** For the stepper: what went wrong, and where the code threw or requested the wrong effect. */
  readonly message: string;
  readonly place?: { readonly path: string; readonly line: number } | undefined;
}

export type RunPage = PageData & { readonly trace: Trace };

export function runOf({ trace, labels, roles, keys, wrong }: RunPage): Run {
  return {
    trace,
    roles,
    format: (message) => labelOf(message, labels),
    keys: keys ?? (wrong ? [{ step: wrong.step, note: 'wrong step', isBlamed: true, isWrong: true }] : []),
  };
}
