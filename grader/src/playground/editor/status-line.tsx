/** The line below the code: the keys that nobody can guess, and whether the compiler is at work. */
import type { JSX } from 'preact';
import { KEYS_ID } from './code/extensions.ts';
import type { Language } from './language/use-language.ts';

export function StatusLine({ status, restart }: Language): JSX.Element {
  const modifier = navigator.platform.startsWith('Mac') ? 'Cmd' : 'Ctrl';
  return (
    <div class="editor-status">
      <span id={KEYS_ID}>
        <kbd>Esc</kbd> then <kbd>Tab</kbd> leaves the editor · <kbd>{modifier}+I</kbd> shows a type ·{' '}
        <kbd>F8</kbd> next error
      </span>
      <span role="status">
        {status.type === 'loading' && 'Loading types…'}
        {status.type === 'stopped' && (
          <span class="warn">
            Completion and type errors are off: {status.reason}. You can keep typing.{' '}
            <button type="button" onClick={restart}>
              Try again
            </button>
          </span>
        )}
      </span>
    </div>
  );
}
