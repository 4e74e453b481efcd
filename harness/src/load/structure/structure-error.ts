export type RuleId =
  /** The file is no valid TypeScript, or can't be bundled. */
  | 'syntax'
  /** The file is nested too deeply to parse. */
  | 'too-deep'
  /** Only the submission's own files and `harness/student` can be imported. */
  | 'imports'
  /** async, await or promises. */
  | 'async'
  | 'clock'
  | 'random'
  | 'timers'
  /** Access to the process, the network or the locale. */
  | 'environment'
  /** A value that can change between two reads: a Proxy or a WeakRef. */
  | 'hidden-state'
  | 'shared-memory'
  | 'code-from-text'
  /** A function changes a variable of the module. */
  | 'module-state';

const BLOCKING: ReadonlySet<RuleId> = new Set(['syntax', 'too-deep', 'imports']);

/** Whether an error blocks the checks that load its file. The others are warnings: the realm stops such a line if it runs. */
export function isBlocking({ rule }: StructureError): boolean {
  return BLOCKING.has(rule);
}

/** An error in a student's file. `line` and `column` are 1-based. */
export interface StructureError {
  readonly rule: RuleId;
  /** Relative to the lab's folder, with forward slashes. */
  readonly path: string;
  readonly line: number;
  readonly column: number;
  /** The problem and its reason. */
  readonly message: string;
  /** What to write instead. Most syntax errors have no advice, so it is empty. */
  readonly instead: string;
}
