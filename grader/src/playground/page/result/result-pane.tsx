/** The third pane: what to do before the first check, the progress of a check, and then its result. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount, plainText } from '../../../plain-text.ts';
import type { Exercise } from '../../exercise.ts';
import type { CheckState, Finished, Running } from '../parts/checks.ts';
import { checkLabel, nameOf, type Selection } from '../parts/selection.ts';
import { Welcome } from '../parts/welcome.tsx';
import type { ResultActions } from './actions.ts';
import { ResultView } from './result-view.tsx';
import { summaryOf } from './summary.ts';

interface PaneProps {
  readonly exercise: Exercise;
  readonly selection: Selection;
  readonly state: CheckState;
  /** As they are now. */
  readonly files: Finished['files'];
  readonly notice: string | undefined;
  readonly actions: ResultActions;
}

export function ResultPane(props: PaneProps): JSX.Element {
  const { exercise, selection, state, files, notice, actions } = props;
  // Each key press in the editor draws the page again.
  const result = useMemo(
    () => state.type === 'finished' && <ResultView {...{ exercise, selection, actions }} finished={state} />,
    [state, selection],
  );
  return (
    <>
      <p class="unseen" role="status">
        {announcementOf(props)}
      </p>
      {notice && <p class="remark">{notice}</p>}
      {state.type === 'none' && <Welcome exercise={exercise} selection={selection} />}
      {state.type === 'running' && <Progress exercise={exercise} running={state} />}
      {state.type === 'stopped' && (
        <div class="welcome">
          <h2>Stopped</h2>
          <p>
            {state.planned > 0 &&
              `You stopped after ${state.ended} of ${formatCount(state.planned, 'check')}. `}
            Press <b>{checkLabel(exercise, selection)}</b> to start again.
          </p>
        </div>
      )}
      {state.type === 'broken' && (
        <div class="welcome">
          <h2>The check could not finish</h2>
          <p>{plainText(state.message)}</p>
        </div>
      )}
      {result}
      {state.type === 'finished' && !areSame(state.files, files) && (
        <p class="outdated">
          Your code has changed since this result.{' '}
          <button type="button" class="link" onClick={() => actions.check(state.result.only)}>
            Check again
          </button>
        </p>
      )}
    </>
  );
}

function Progress({
  exercise,
  running,
}: {
  readonly exercise: Exercise;
  readonly running: Running;
}): JSX.Element {
  const { only, activity, planned, ended, failed } = running;
  return (
    <div class="welcome">
      <h2>{only === undefined ? 'Checking…' : `Checking ${nameOf(exercise, only)}…`}</h2>
      <progress aria-label="Finished checks" max={Math.max(1, planned)} value={ended} />
      {planned > 0 && (
        <p>{`${ended} of ${formatCount(planned, 'check')} done${failed > 0 ? `, ${failed} not passed` : ''}`}</p>
      )}
      <p>{activity}</p>
    </div>
  );
}

/** For screen readers, whose focus is still in the editor. */
function announcementOf({ exercise, state }: PaneProps): string {
  if (state.type === 'running') return 'Checking';
  if (state.type === 'stopped') return 'Stopped';
  if (state.type === 'broken') return plainText(state.message);
  if (state.type === 'none') return '';
  return `${summaryOf(exercise, state.result).title}. ${state.open?.page?.explanation?.sentence ?? ''}`;
}

function areSame(before: Finished['files'], now: Finished['files']): boolean {
  return (
    before.length === now.length &&
    before.every(({ path, text }) => now.some((file) => file.path === path && file.text === text))
  );
}
