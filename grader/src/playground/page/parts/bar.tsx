/** The top of the page: the way back, the stages, and the buttons that start and stop a check. */
import type { JSX } from 'preact';
import type { CheckMark } from '../../../feedback/check-marks.ts';
import type { Exercise } from '../../exercise.ts';
import { checkLabel, nounOf, type Selection } from './selection.ts';
import { Sign } from './sign.tsx';

/** How a stage did in the last check that ran all of it. */
export interface StageState {
  readonly mark: CheckMark;
  readonly points: number;
  readonly of: number;
}

export interface BarActions {
  readonly goToStage: (stage: number) => void;
  /** Without a word, all checks run. */
  readonly check: (only: string | undefined) => void;
  readonly stop: () => void;
}

interface BarProps {
  readonly exercise: Exercise;
  readonly selection: Selection;
  /** By the index of the stage. */
  readonly states?: ReadonlyMap<number, StageState>;
  /** Present while a check runs. `planned` is 0 until its checks are known. */
  readonly progress?: { readonly ended: number; readonly planned: number } | undefined;
  /** Absent until the script has arrived. */
  readonly actions?: BarActions;
}

/** The titles of all stages fit into a laptop's window, or into a wide one, if they and the lab's title have at most so many characters. */
const MAX_TITLE_CHARS = { laptop: 95, wide: 165 };
/** A stage's number, sign and margins take the room of about so many characters. */
const CHARS_AROUND_TITLE = 7;

export function Bar(props: BarProps): JSX.Element {
  const { exercise, selection, progress, actions } = props;
  const { site, title } = exercise;
  return (
    <>
      <a class="skip" href="#workbench">
        Skip to your code
      </a>
      <p class="where">
        <a href={site.indexUrl} title={site.title}>
          All labs
        </a>
        <span aria-hidden="true">›</span>
        <b title={title}>{title}</b>
      </p>
      <Stages {...props} />
      <div class="buttons">
        {selection.only !== undefined && (
          <button
            type="button"
            disabled={!actions}
            aria-disabled={progress !== undefined}
            onClick={() => progress || actions?.check(undefined)}
          >
            Check all
          </button>
        )}
        <button
          type="button"
          class={progress ? 'check stop' : 'check primary'}
          disabled={!actions}
          aria-keyshortcuts={progress ? undefined : 'Control+Enter'}
          onClick={() => (progress ? actions?.stop() : actions?.check(selection.only))}
        >
          {progress ? 'Stop' : checkLabel(exercise, selection)}
          <small aria-hidden="true">
            {progress ? progress.planned > 0 && `${progress.ended} of ${progress.planned}` : 'Ctrl+Enter'}
          </small>
        </button>
      </div>
    </>
  );
}

function Stages({ exercise, selection, states, actions }: BarProps): JSX.Element | null {
  const { stages } = exercise;
  if (stages.length < 2) return null;
  const length = stages.reduce(
    (sum, { title }) => sum + title.length + CHARS_AROUND_TITLE,
    exercise.title.length,
  );
  const room = length <= MAX_TITLE_CHARS.laptop ? 'laptop' : length <= MAX_TITLE_CHARS.wide ? 'wide' : 'none';
  return (
    <nav class={`stages titles-${room}`} aria-label="Stages">
      <span class="noun">{nounOf(exercise)}</span>
      {stages.map(({ only, title, anchor }, i) => {
        const state = states?.get(i);
        const points = state && state.of > 0 ? `${state.points} of ${state.of} points` : '';
        return (
          <a
            key={only}
            href={actions ? `?only=${encodeURIComponent(only)}` : `#${anchor}`}
            aria-current={i === selection.stage ? 'step' : undefined}
            title={[`${i + 1} ${title}`, points].filter(Boolean).join(', ')}
            onClick={(event) => {
              if (event.ctrlKey || event.metaKey || event.shiftKey) return;
              event.preventDefault();
              actions?.goToStage(i);
            }}
          >
            {i + 1} <span class="stage-title">{title}</span>
            {state && state.mark !== 'not-run' && <Sign mark={state.mark} />}
          </a>
        );
      })}
    </nav>
  );
}
