import type { Choice, Replay, StepAnswer, Trace } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { SavedFailures } from '../../../judging/result/saved-failures.ts';
import type { CheckFailure } from '../../../judging/result/schema.ts';
import { shownPath } from '../../../submissions/shown-path.ts';
import { messageLabels } from '../../explanation/message-labels.ts';
import { writePicturePage } from '../failure-page/write.ts';
import { pageOf } from '../page-of.ts';
import type { Loaded } from './load.ts';
import type { PageNews, PageRequest, PageRun } from './messages.ts';
import { StepperProcess } from './stepper-process.ts';

/** Where an interactive run starts. */
export interface Beginning {
  readonly check?: string | undefined;
  readonly path?: readonly Choice[] | undefined;
  readonly trace?: Trace | undefined;
  /** A simulated run, and how many of its steps come before `path`. */
  readonly timed?: { readonly replay: Replay; readonly after?: number } | undefined;
}

/** An interactive run that survives its process: after a hang or a code change, a new process repeats it. */
export class Stepping {
  readonly #lab: Lab;
  readonly #again: (file: string) => string;
  readonly #isSolution: boolean;
  #loaded: Loaded;
  #process = new StepperProcess();
  #explorations: PageRun['explorations'] = [];
  /** The exploration, and the run up to the current position. */
  #current: { readonly check: string; readonly failure: CheckFailure; readonly run: PageRun } | undefined;

  constructor(lab: Lab, loaded: Loaded, again: (file: string) => string, isSolution: boolean) {
    this.#lab = lab;
    this.#loaded = loaded;
    this.#again = again;
    this.#isSolution = isSolution;
  }

  /** The run to send to a newly opened page. */
  get run(): PageRun | undefined {
    return this.#current?.run;
  }

  /** Starts a process and follows a path or a trace as far as possible. */
  async begin({ check = this.#current?.check, path, trace, timed }: Beginning): Promise<PageNews> {
    this.#process.stop();
    this.#process = new StepperProcess();
    const { job } = this.#loaded;
    const answer = await this.#process.ask({
      type: 'begin',
      job,
      check,
      path: path && [...path],
      trace,
      timed,
    });
    this.#explorations = (answer.explorations ?? []).map((id) => ({
      id,
      title: this.#lab.expected.find((one) => one.id === id)?.title ?? id,
    }));
    return this.#newsOf(answer, answer.check);
  }

  /** Loads changed code and repeats the choices that led to the current position. */
  reload(loaded: Loaded): Promise<PageNews> {
    this.#loaded = loaded;
    return this.#repeat();
  }

  async take(request: PageRequest): Promise<PageNews> {
    if (request.type === 'open') return this.begin({ check: request.check, path: [] });
    if (request.type === 'save') return this.#save();
    const { id: _, ...asked } = request;
    const answer = await this.#process.ask(asked);
    if (answer.ended !== true) return this.#newsOf(answer, this.#current?.check);
    // A handler that uses up its processor time takes down its process. Start a new one and return to the last position.
    return { ...(await this.#repeat()), error: this.#errorOf(answer) };
  }

  stop(): void {
    this.#process.stop();
  }

  #repeat(): Promise<PageNews> {
    const replay = this.#current?.failure.replay;
    const after = this.run?.view.after;
    const timed = replay === undefined || after === undefined ? undefined : { replay, after };
    return this.begin({ path: replay?.path ?? [], timed });
  }

  #errorOf({ error, frames = [] }: StepAnswer): string | undefined {
    return error === undefined
      ? undefined
      : withPlace(this.#loaded.code.folder, error, this.#loaded.map.place(frames));
  }

  #newsOf(answer: StepAnswer, check: string | undefined): PageNews {
    const { view, search, stopped } = answer;
    const error = this.#errorOf(answer);
    if (view === undefined || check === undefined) return { search, error };
    const { report, ...shown } = view;
    const { code, locate } = this.#loaded;
    const failure = locate({ id: check, verdict: 'fail', runs: 1, ms: 0, output: '', failure: report });
    const trace = failure?.run?.trace;
    if (failure === undefined || trace === undefined)
      throw new Error('Internal error: a run without a trace');
    const message = withPlace(this.#loaded.code.folder, failure.message, failure.place);
    const page = pageOf(this.#lab, check, { ...failure, message }, { replay: '', code });
    const requests = view.position.events.flatMap((event) =>
      event.type === 'request' ? [event.request] : [],
    );
    const labels = { ...page.labels, ...messageLabels(this.#lab.manifest, requests) };
    const states = report.run?.states;
    const run = {
      page: { ...page, trace, labels, states },
      view: shown,
      explorations: this.#explorations,
      isSolution: this.#isSolution,
    };
    this.#current = { check, failure, run };
    return { run, search, stopped, error };
  }

  #save(): PageNews {
    if (this.#current === undefined) return { error: 'there is nothing to save' };
    const { check, failure, run } = this.#current;
    if (run.view.after !== undefined) return { error: "a timed run can't be saved" };
    const saved = new SavedFailures(this.#lab.manifest.id, this.#loaded.code.folder, this.#lab);
    const command = this.#again(saved.fileOf(check));
    saved.save(check, true, failure);
    const picture = saved.pictureOf(check);
    // A saved page has no button that hides the code.
    const code = this.#isSolution ? undefined : this.#loaded.code;
    const page = pageOf(this.#lab, check, failure, { replay: command, code });
    writePicturePage(picture, { ...page, states: run.page.states });
    return { saved: { picture, command } };
  }
}

function withPlace(folder: string, message: string, place: CheckFailure['place']): string {
  return place === undefined ? message : `${message} (${shownPath(folder, place.path)}:${place.line})`;
}
