import { randomUUID } from 'node:crypto';
import { plainText } from '../../../plain-text.ts';

/** Something that was done on the served pages. */
export interface Change {
  readonly id: string;
  readonly text: string;
  /** The rows, deadlines, scores and grades that it changed. */
  readonly effects: readonly string[];
  readonly canUndo: boolean;
}

/** What a served page says about forms. Its script adds the results of those that its tab has sent. */
export interface Activity {
  /** Identifies the server, which alone can undo its changes. */
  readonly server: string;
  readonly isGrading: boolean;
  /** Why grading failed, by the id of its task. The script shows it in the tab that asked for it. */
  readonly failures: ReadonlyMap<string, string>;
  /** The result of a form that was sent without the script. */
  readonly change?: Change | undefined;
  readonly message?: string | undefined;
}

export function ActivityBar({ server, isGrading, failures, change, message }: Activity) {
  return (
    <section class="activity" aria-label="Your changes" data-results={server}>
      {[...failures].map(([task, text]) => (
        <p class="notice refusal" role="status" data-task={task} hidden>
          {plainText(text)}
        </p>
      ))}
      {message && (
        <p class="notice" role="status">
          {plainText(message)}
        </p>
      )}
      {isGrading && (
        <p class="notice" role="status">
          Grading is under way. <a href="?">Reload</a> to see the score.
        </p>
      )}
      {change && <ChangeLine {...change} />}
    </section>
  );
}

export function ChangeLine({ id, text, effects, canUndo }: Change) {
  return (
    <form class="change" method="post">
      <input type="hidden" name="action" value="undo" />
      <input type="hidden" name="form" value={randomUUID()} />
      <input type="hidden" name="change" value={id} />
      <span>
        Done: {plainText(text)}
        {effects.map((line) => (
          <small>{plainText(line)}</small>
        ))}
      </span>
      {canUndo && <button type="submit">Undo</button>}
    </form>
  );
}
