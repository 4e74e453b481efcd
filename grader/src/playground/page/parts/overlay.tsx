/** Shows a run or a picture in the whole window. Escape, its button and the browser's Back close it. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

interface OverlayProps {
  readonly label: string;
  /** The end of the address while it is open. The viewer reads its step there. */
  readonly hash?: string;
  readonly onClosed: () => void;
  /** Gets the function that closes the overlay. */
  readonly children: (close: () => void) => ComponentChildren;
}

export function Overlay({ label, hash = '', onClosed, children }: OverlayProps): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = (): void => dialog.current?.close();
  useLayoutEffect(() => {
    history.replaceState(null, '');
    history.pushState('overlay', '', `${location.pathname}${location.search}${hash}`);
    dialog.current?.showModal();
    setOpen(true);
    // The viewer adds entries to the history too. Only the entry of the page itself has no state.
    const onBack = (): void => {
      if (history.state === null) {
        close();
        onClosed();
      } else if (!dialog.current?.open) history.back();
    };
    addEventListener('popstate', onBack);
    return () => removeEventListener('popstate', onBack);
  }, []);
  const onClose = (): void => {
    setOpen(false);
    if (history.state !== null) history.back();
  };
  return (
    <dialog ref={dialog} class="overlay viewer" aria-label={label} onClose={onClose}>
      <button type="button" class="close" onClick={close}>
        ← Back to your code <small aria-hidden="true">Esc</small>
      </button>
      <div id="root">{isOpen && children(close)}</div>
    </dialog>
  );
}
