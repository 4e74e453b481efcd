import type { HistoryReport, Trace } from 'harness/trace';
import type { MessageLabels, Picture } from '../diagram/index.ts';

/** A place in the student's files. */
interface PagePlace {
  readonly path: string;
  readonly line: number;
  readonly fn: string;
}

interface PageSuspect extends PagePlace {
  readonly endLine?: number | undefined;
  readonly reason: string;
}

/** The data of the page for one run, embedded as JSON. */
export interface PageData {
  readonly lab: string;
  readonly check: string;
  readonly title: string;
  /** What went wrong; empty for a run without a failure. */
  readonly message: string;
  /** Where to look in the code. */
  readonly hint: string;
  /** The place with the bug, then its callers. */
  readonly places: readonly PagePlace[];
  /** The lines that probably caused the failure. They replace `places`; empty if the line is unknown. */
  readonly suspects?: readonly PageSuspect[] | undefined;
  /** The command that repeats the run. */
  readonly replay: string;
  readonly counterexample: readonly string[];
  /** The requirements of the handout that may not be met. */
  readonly requirements?: readonly { readonly id: string; readonly text: string }[] | undefined;
  readonly wrong?: { readonly step: number; readonly node: number; readonly text: string } | undefined;
  /** Then `message` is the harm, and `wrong` explains it. */
  readonly breaksGuarantee?: boolean | undefined;
  readonly harm?: Picture['harm'];
  /** The shrunk run, and the run that failed first. */
  readonly trace?: Trace | undefined;
  readonly original?: Trace | undefined;
  readonly originalViolation?: PageData['wrong'];
  /** The clients that got no answer, if no step broke a rule. */
  readonly waitingClients?: readonly number[] | undefined;
  /** A client history that is not linearizable. */
  readonly history?: HistoryReport | undefined;
  readonly labels?: MessageLabels | undefined;
  /** The student's files that the run refers to, by path, and their folder. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly folder?: string | undefined;
}
