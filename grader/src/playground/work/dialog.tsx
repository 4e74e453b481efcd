/** A modal dialog of the bar. The browser keeps the focus in it, closes it on Escape, and gives the focus back. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  readonly title: string;
  readonly onClose: () => void;
  /** A button in it closes the dialog, unless it has `type="button"`. */
  readonly children: ComponentChildren;
}

export function Dialog({ title, onClose, children }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  // Submitting a form would need a looser Content Security Policy.
  const closeOnButton = ({ target }: Event): void => {
    if (target instanceof HTMLButtonElement && target.type === 'submit') dialog.current?.close();
  };
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the clicks come from buttons, which also click for keys
    <dialog ref={dialog} class="work-dialog" aria-label={title} onClose={onClose} onClick={closeOnButton}>
      <div class="work-row">
        <h2>{title}</h2>
        <button type="submit">Close</button>
      </div>
      {children}
    </dialog>
  );
}
