/** Joins the bar, the handout, the editor and the result, and says what a click in one of them does to the others. */
import { createRef, type JSX, render } from 'preact';
import { OpenLine } from '../../feedback/viewer/code/line-link.tsx';
import { App } from '../../feedback/viewer/failure-page/browser/app.tsx';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { label } from '../../plain-text.ts';
import type { Checking } from '../checking/checked.ts';
import { Editor } from '../editor/editor.tsx';
import type { EditorHandle, Mark } from '../editor/props.ts';
import type { Exercise } from '../exercise.ts';
import type { TabWork } from '../work/tab-work.ts';
import { WorkBar } from '../work/work-bar.tsx';
import { Bar, type StageState } from './parts/bar.tsx';
import { type CheckState, Checks, type Finished } from './parts/checks.ts';
import { Handout } from './parts/handout.ts';
import { Overlay } from './parts/overlay.tsx';
import { firstSelection, type Selection, selectionOfStage } from './parts/selection.ts';
import type { ResultActions } from './result/actions.ts';
import { marksOf } from './result/marks.ts';
import { ResultPane } from './result/result-pane.tsx';
import { stageStatesOf, stageToWorkOn } from './result/stages.ts';
import { RESULT_STYLE } from './result/style.ts';

export class Screen {
  readonly #exercise: Exercise;
  readonly #work: TabWork;
  readonly #checks: Checks;
  readonly #warmedUp: Promise<unknown>;
  readonly #handout: Handout;
  readonly #editor = createRef<EditorHandle>();
  readonly #overlay = document.createElement('div');
  readonly #stageStates = new Map<number, StageState>();
  readonly #resultActions: ResultActions;
  #selection: Selection;
  #marks: readonly Mark[] = [];
  /** Why the page doesn't show what its address names. */
  #addressProblem: string | undefined;

  constructor(exercise: Exercise, work: TabWork, checker: Checking) {
    this.#exercise = exercise;
    this.#work = work;
    this.#checks = new Checks(checker, work, (state, before) => this.#onCheckState(state, before));
    this.#warmedUp = checker.warmedUp;
    this.#handout = new Handout(exercise, element('handout'));
    this.#selection = firstSelection(exercise);
    this.#resultActions = {
      handout: this.#handout,
      check: this.#check,
      goTo: (selection) => this.#goTo(selection),
      openFailure: (name) => {
        element('result').focus();
        void this.#checks.openFailure(name);
      },
      runOf: (name) => this.#checks.runOf(name),
      showRun: (page, at) => this.#showRun(page, at),
    };
  }

  start(): void {
    const only = new URLSearchParams(location.search).get('only');
    const named = only === null ? undefined : this.#handout.selectionOf(only);
    if (only !== null && named === undefined)
      this.#addressProblem = `This lab has no stage “${label(only, 40)}”, so the page shows its beginning.`;
    this.#selection = named ?? this.#selection;

    document.head.append(Object.assign(document.createElement('style'), { textContent: RESULT_STYLE }));
    document.body.append(this.#overlay);
    for (const id of ['bar', 'workbench', 'result']) element(id).replaceChildren();
    element('result').classList.add('viewer');
    this.#handout.connect({ check: this.#check, enlarge: this.#enlargePicture });
    this.#work.subscribe(() => this.#draw());
    addEventListener('keydown', (event) => {
      const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
      if (!isShortcut || document.querySelector('dialog[open]')) return;
      event.preventDefault();
      this.#checkSelection();
    });
    this.#draw();

    // A visitor who has begun to read keeps her place.
    const hasMoved = element('handout').scrollTop > 0 || scrollY > 0 || location.hash !== '';
    if (named && !hasMoved) this.#handout.scrollTo(named);
    const path = this.#handout.firstFileOf(this.#selection);
    if (path !== undefined) this.#editor.current?.open(path);
  }

  #draw(): void {
    const exercise = this.#exercise;
    const selection = this.#selection;
    const work = this.#work;
    const { state } = this.#checks;
    render(
      <Bar
        exercise={exercise}
        selection={selection}
        states={this.#stageStates}
        progress={state.type === 'running' ? state : undefined}
        actions={{
          goToStage: (stage) => this.#goTo(selectionOfStage(exercise, stage)),
          check: this.#check,
          stop: () => this.#checks.stop(),
        }}
      />,
      element('bar'),
    );
    render(
      <>
        <div class="editing">
          <Editor
            exercise={exercise}
            files={work.files}
            onChange={this.#save}
            marks={this.#marks}
            onCheck={this.#checkSelection}
            idle={this.#warmedUp}
            handle={this.#editor}
          />
        </div>
        <WorkBar work={work} />
      </>,
      element('workbench'),
    );
    render(
      <OpenLine.Provider value={this.#openLine}>
        <ResultPane
          exercise={exercise}
          selection={selection}
          state={state}
          files={work.files}
          notice={this.#addressProblem}
          actions={this.#resultActions}
        />
      </OpenLine.Provider>,
      element('result'),
    );
  }

  readonly #save = (files: TabWork['files']): void => this.#work.save(files);

  readonly #openLine = (path: string, line: number): void => {
    element('workbench').scrollIntoView({ block: 'nearest' });
    this.#editor.current?.reveal(path, line);
  };

  readonly #checkSelection = (): void => this.#check(this.#selection.only);

  /** A button of the handout also decides what the shortcut checks from then on. */
  readonly #check = (only: string | undefined): void => {
    const selection = only === undefined ? undefined : this.#handout.selectionOf(only);
    if (selection) this.#select(selection);
    this.#addressProblem = undefined;
    // A button in the result pane is about to vanish.
    if (element('result').contains(document.activeElement)) element('result').focus();
    void this.#checks.start(only);
    element('result').scrollIntoView({ block: 'nearest' });
  };

  #select(selection: Selection): void {
    this.#selection = selection;
    if (selection.only !== undefined)
      history.replaceState(null, '', `?${new URLSearchParams({ only: selection.only })}`);
  }

  #goTo(selection: Selection): void {
    this.#select(selection);
    this.#draw();
    const path = this.#handout.firstFileOf(selection);
    if (path !== undefined) this.#editor.current?.open(path);
    this.#handout.scrollTo(selection);
  }

  #onCheckState(state: CheckState, before: CheckState): void {
    const finished = state.type === 'finished' ? state : undefined;
    const earlier = before.type === 'finished' ? before : undefined;
    if (finished && !earlier) this.#onResult(finished);
    // Marks follow edits, so new ones for older code would be on the wrong lines.
    if (finished?.files !== this.#work.files) {
      if (!finished || finished.open?.name !== earlier?.open?.name) this.#marks = [];
    } else this.#marks = marksOf(finished);
    const requirement = requirementOf(finished);
    if (requirement !== requirementOf(earlier)) this.#handout.mark(requirement);
    if (state.type !== before.type || finished?.open?.name !== earlier?.open?.name)
      element('result').scrollTo(0, 0);
    this.#draw();
  }

  #onResult({ result }: Finished): void {
    for (const [stage, state] of stageStatesOf(this.#exercise, result)) this.#stageStates.set(stage, state);
    const stage = result.only === undefined ? stageToWorkOn(this.#exercise, result) : undefined;
    if (stage === undefined) return;
    const selection = selectionOfStage(this.#exercise, stage);
    this.#select(selection);
    this.#handout.scrollPaneTo(selection);
  }

  #showRun(page: PageData, at: number | 'history' | undefined): void {
    let line: readonly [string, number] | undefined;
    const onClosed = (): void => {
      render(null, this.#overlay);
      if (line) this.#openLine(...line);
    };
    const viewer = (close: () => void): JSX.Element => (
      <OpenLine.Provider
        value={(...place) => {
          line = place;
          close();
        }}
      >
        <App data={withoutCommands(page)} />
      </OpenLine.Provider>
    );
    render(
      <Overlay label="The run" hash={at === undefined ? '' : `#${at}`} onClosed={onClosed}>
        {viewer}
      </Overlay>,
      this.#overlay,
    );
  }

  readonly #enlargePicture = ({ src, alt }: HTMLImageElement): void =>
    render(
      <Overlay label="The picture" onClosed={() => render(null, this.#overlay)}>
        {() => <img class="enlarged" src={src} alt={alt} />}
      </Overlay>,
      this.#overlay,
    );
}

function element(id: string): HTMLElement {
  return document.getElementById(id) as HTMLElement;
}

function requirementOf(finished: Finished | undefined): string | undefined {
  return finished?.open?.page?.explanation?.requirement?.id;
}

/** A page has no terminal to run them in. */
function withoutCommands({ explanation, ...page }: PageData): PageData {
  return { ...page, replay: undefined, explanation: explanation && { ...explanation, why: undefined } };
}
