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

/** What a served page says about the forms that were sent. */
export interface Activity {
  /** Newest first. */
  readonly changes: readonly Change[];
  readonly message?: string | undefined;
  readonly isGrading: boolean;
  /** The form that was just refused. */
  readonly refused?: { readonly error: string; readonly form: URLSearchParams };
}

const MAX_CHANGES = 50;

export function ActivityBar({ changes, message, isGrading, refused }: Activity) {
  const [last, ...earlier] = changes.slice(0, MAX_CHANGES);
  if (last === undefined && message === undefined && refused === undefined && !isGrading) return null;
  return (
    <section class="activity" aria-label="Your changes">
      {refused && (
        <p class="notice bad" role="alert">
          {refused.error
            .split('\n')
            .map((line) => plainText(line))
            .join('\n')}
        </p>
      )}
      {message && (
        <p class="notice" role="status">
          {plainText(message)}
        </p>
      )}
      {isGrading && (
        <p class="notice" role="status">
          Grading is under way. <a href="?">Reload</a> to see the result.
        </p>
      )}
      {last && <ChangeLine {...last} />}
      {earlier.length > 0 && (
        <details>
          <summary>Earlier changes</summary>
          {earlier.map((change) => (
            <ChangeLine {...change} />
          ))}
        </details>
      )}
    </section>
  );
}

function ChangeLine({ id, text, effects, canUndo }: Change) {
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
