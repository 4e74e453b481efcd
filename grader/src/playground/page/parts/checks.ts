/** Starts and stops the checks of the page, and keeps what the result pane shows about the last one. */
import { currentFinding } from '../../../feedback/terminal/findings.ts';
import type { PageData } from '../../../feedback/viewer/failure-page/page-data.ts';
import { type Checked, CheckerError, type CheckerEvent, type Checking } from '../../checking/checked.ts';
import type { TabWork } from '../../work/tab-work.ts';

type Files = TabWork['files'];

export interface Running {
  readonly type: 'running';
  readonly only: string | undefined;
  readonly activity: string;
  /** 0 until the checks are known. */
  readonly planned: number;
  readonly ended: number;
  readonly failed: number;
}

/** A failure with its run. */
export interface OpenFailure {
  readonly name: string;
  /** Undefined while it is being recorded, or if it has no run. */
  readonly page: PageData | undefined;
  readonly isLoading: boolean;
}

/** `replaced`: another request came first. */
export type RecordedRun = PageData | 'none' | 'replaced';

export interface Finished extends Pick<Checked, 'result' | 'passedBefore'> {
  readonly type: 'finished';
  /** The files that were checked. */
  readonly files: Files;
  readonly ms: number;
  /** Remarks that are not part of the result. */
  readonly notes: readonly string[];
  /** The failure to fix next, until the visitor opens another one. */
  readonly open: OpenFailure | undefined;
}

export type CheckState =
  | { readonly type: 'none' }
  | Running
  | Finished
  | { readonly type: 'stopped'; readonly ended: number; readonly planned: number }
  | { readonly type: 'broken'; readonly message: string };

export class Checks {
  readonly #checker: Checking;
  readonly #work: Pick<TabWork, 'files' | 'during'>;
  readonly #onChange: (state: CheckState, before: CheckState) => void;
  #state: CheckState = { type: 'none' };
  #request = new AbortController();

  constructor(
    checker: Checking,
    work: Pick<TabWork, 'files' | 'during'>,
    onChange: (state: CheckState, before: CheckState) => void,
  ) {
    this.#checker = checker;
    this.#work = work;
    this.#onChange = onChange;
  }

  get state(): CheckState {
    return this.#state;
  }

  /** Replaces a check that still runs. */
  async start(only: string | undefined): Promise<void> {
    const signal = this.#newRequest();
    const { files } = this.#work;
    const startedAt = performance.now();
    const notes: string[] = [];
    const finish = ({ result, passedBefore, page }: Checked): void => {
      const name = currentFinding(result)?.name;
      const open = name === undefined ? undefined : { name, page, isLoading: false };
      const ms = this.#state.type === 'finished' ? this.#state.ms : performance.now() - startedAt;
      this.#set({ type: 'finished', result, passedBefore, files, ms, notes, open });
    };
    const onEvent = (event: CheckerEvent): void => {
      if (signal.aborted) return;
      if (event.type === 'note') notes.push(event.text);
      else if (event.type === 'explained') finish(event.checked);
      else if (this.#state.type === 'running') this.#set(progressAfter(this.#state, event));
    };
    this.#set({ type: 'running', only, activity: 'Reading your code', planned: 0, ended: 0, failed: 0 });
    try {
      const checked = await this.#work.during(() => this.#checker.check(files, { only }, onEvent, signal));
      if (signal.aborted) return;
      finish(checked);
    } catch (error) {
      if (!signal.aborted) this.#set({ type: 'broken', message: messageOf(error) });
      return;
    }
    // A failure of a run without points comes without its page.
    const { open } = this.#finished() ?? {};
    if (open !== undefined && open.page === undefined) await this.openFailure(open.name);
  }

  stop(): void {
    if (this.#state.type !== 'running') return;
    this.#request.abort();
    this.#set({ type: 'stopped', ended: this.#state.ended, planned: this.#state.planned });
  }

  /** Shows another failure of the last result. */
  async openFailure(name: string): Promise<void> {
    const show = (open: OpenFailure): void => {
      const finished = this.#finished();
      if (finished) this.#set({ ...finished, open });
    };
    const loading = { name, page: undefined, isLoading: true };
    show(loading);
    const run = await this.runOf(name);
    if (this.#finished()?.open === loading)
      show({ name, page: typeof run === 'string' ? undefined : run, isLoading: false });
  }

  /** The run of a failure, or of a check that passed. */
  async runOf(name: string): Promise<RecordedRun> {
    const signal = this.#newRequest();
    try {
      return (await this.#work.during(() => this.#checker.runOf(name, signal))) ?? 'none';
    } catch (error) {
      const finished = this.#finished();
      if (signal.aborted) return 'replaced';
      if (finished) this.#set({ ...finished, notes: [...finished.notes, messageOf(error)] });
      return 'none';
    }
  }

  #finished(): Finished | undefined {
    return this.#state.type === 'finished' ? this.#state : undefined;
  }

  #newRequest(): AbortSignal {
    this.#request.abort();
    this.#request = new AbortController();
    return this.#request.signal;
  }

  #set(state: CheckState): void {
    const before = this.#state;
    this.#state = state;
    this.#onChange(state, before);
  }
}

function progressAfter(running: Running, event: CheckerEvent): Running {
  switch (event.type) {
    case 'loading':
      return {
        ...running,
        activity: 'Downloading the compiler and the checks. Only the first check waits for that.',
      };
    case 'planned':
      return { ...running, planned: event.checks, activity: 'Starting the checks' };
    case 'started':
      return { ...running, activity: event.check.title };
    case 'ended':
      return {
        ...running,
        ended: Math.min(running.planned, running.ended + 1),
        failed: running.failed + Number(event.verdict === 'fail'),
      };
    case 'scored':
      return {
        ...running,
        activity: currentFinding(event.result) ? 'Looking for the cause in your code' : '',
      };
    default:
      return running;
  }
}

function messageOf(error: unknown): string {
  if (error instanceof CheckerError) return error.message;
  return `Internal error: ${error instanceof Error ? error.message : String(error)}. Reload the page, and check again.`;
}
