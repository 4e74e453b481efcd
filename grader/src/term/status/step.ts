/** A step of the plan says what to do, in which lab, and for whom. `step-text.ts` has its words. */

/** The most urgent first. `update` is what `deadline` does by itself, and `enter` stands for marks, approvals and exams. */
const KINDS = ['update', 'decide', 'download', 'hand-out', 'wait', 'enter', 'done'] as const;
export type Kind = (typeof KINDS)[number];

const TASKS = {
  collect: 'update',
  withdraw: 'update',
  grade: 'update',
  release: 'update',
  tell: 'update',
  publish: 'update',
  'archive-again': 'update',

  'settle-rules': 'decide',
  'fetch-again': 'decide',
  decide: 'decide',
  unblock: 'decide',
  'fix-files': 'decide',
  'close-cases': 'decide',

  connect: 'download',
  'find-work': 'download',
  download: 'download',
  'download-last': 'download',
  'confirm-download': 'download',

  'form-groups': 'hand-out',
  'hand-out': 'hand-out',

  watch: 'wait',
  retry: 'wait',
  'await-deadline': 'wait',
  'await-release': 'wait',
  'await-close': 'wait',

  'check-handout': 'enter',
  approve: 'enter',
  'prepare-exam': 'enter',
  'fix-roster': 'enter',
  'enter-approval': 'enter',
  'enter-exam': 'enter',
  'enter-score': 'enter',
  'enter-marks': 'enter',

  done: 'done',
} as const satisfies Record<string, Kind>;
export type Task = keyof typeof TASKS;

export interface Step {
  readonly task: Task;
  /** Undefined for a step of the whole term. */
  readonly lab?: string | undefined;
  /** The students or groups whose work it is about. */
  readonly owners: readonly string[];
  /** The students whom it concerns. */
  readonly logins: readonly string[];
  /** For a wait: when to run `deadline` again, in milliseconds. */
  readonly at?: number;
  /** The last moment at which work is accepted. */
  readonly closesAt?: number;
  /** `deadline` does it along the way, but it is no reason to run the command. */
  readonly isRoutine?: boolean;
  /** `deadline` has tried it today, and it is still left. */
  readonly hasFailed?: boolean;
}

/** Steps with the same task that staff do in one go. */
export type Job = readonly [Step, ...Step[]];

export function stepOf(
  task: Task,
  lab?: string,
  who: readonly { readonly login: string; readonly owner?: string | undefined }[] = [],
): Step {
  const owners = new Set(who.map(({ login, owner }) => owner ?? login));
  return { task, lab, owners: [...owners], logins: who.map(({ login }) => login) };
}

export function kindOf({ task }: Step): Kind {
  return TASKS[task];
}

/** Whether it looks for the work of a lab that has no source yet. */
export function isSearch({ task }: Step): boolean {
  return task === 'connect' || task === 'find-work';
}

/** Whether `deadline` tries it, so that it may need no person. */
export function isForDeadline(step: Step): boolean {
  return kindOf(step) === 'update' || step.task === 'fetch-again' || isSearch(step);
}

/** By kind. The tasks of `deadline` are in the order in which it does them, and waits in the order in which they end. */
export function byUrgency(a: Step, b: Step): number {
  const rank = (step: Step): number =>
    kindOf(step) === 'update' ? Object.keys(TASKS).indexOf(step.task) : (step.at ?? 0);
  return KINDS.indexOf(kindOf(a)) - KINDS.indexOf(kindOf(b)) || rank(a) - rank(b);
}

export function withTask(steps: readonly Step[], ...tasks: readonly Task[]): Step[] {
  return steps.filter(({ task }) => tasks.includes(task));
}

export function labsIn(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap(({ lab }) => lab ?? []))];
}

export function loginsIn(steps: readonly Step[]): string[] {
  return [...new Set(steps.flatMap(({ logins }) => logins))];
}
