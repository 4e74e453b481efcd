/** The result pane before the first check. */
import type { JSX } from 'preact';
import type { Exercise } from '../../exercise.ts';
import { checkLabel, type Selection } from './selection.ts';

interface WelcomeProps {
  readonly exercise: Exercise;
  readonly selection: Selection;
}

export function Welcome({ exercise, selection }: WelcomeProps): JSX.Element {
  return (
    <div class="welcome">
      <h2>Your result appears here</h2>
      {exercise.hasOwnTests ? (
        <p>
          The node in the editor has a bug. Press <b>{checkLabel(exercise, selection)}</b> right now to see it
          drawn. The tutorial then leads you to the fix.
        </p>
      ) : (
        <>
          <p>
            Write the code that the handout asks for, and press <b>{checkLabel(exercise, selection)}</b>. You
            can press it right now, to see where to begin.
          </p>
          <p>If a check fails, you see what went wrong, and the lines of your code that led to it.</p>
        </>
      )}
      <CourseNotice exercise={exercise} />
    </div>
  );
}

export function CourseNotice({ exercise }: { readonly exercise: Exercise }): JSX.Element | null {
  return exercise.site.isCourse && !exercise.hasOwnTests ? (
    <p class="course-notice">Nothing is submitted from here. To submit your code, download it first.</p>
  ) : null;
}
