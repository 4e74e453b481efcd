/** The keys that step through a run. They work wherever the focus is, except where a control needs them. */
import { useLayoutEffect } from 'preact/hooks';

const SCROLL_KEYS: readonly string[] = [' ', 'PageUp', 'PageDown'];

/** The reader moves the focus with Tab. `:focus-visible` can't tell: after a click, any key turns it on. */
let isTabbing = false;

function noteTabbing(event: Event): void {
  if (event instanceof KeyboardEvent) isTabbing ||= event.key === 'Tab';
  else isTabbing = false;
}

/** The search field needs all keys. Any other control needs its own only if it was reached with Tab. */
function isForControl({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element)) return false;
  if (target.matches('.find')) return true;
  // Enter selects a row of the picture.
  if (!isTabbing || target.matches('.event')) return false;
  if (target.matches('select')) return true;
  if (target.matches('button, summary, [type=checkbox]')) return key === ' ';
  const isPane = target.matches('[tabindex="0"]');
  return isPane && SCROLL_KEYS.includes(key);
}

/** Runs the action of each key that is pressed. */
export function useStepKeys(actions: Readonly<Record<string, () => void>>): void {
  // Not after the next frame: a second key press may come earlier.
  useLayoutEffect(() => {
    // These stay, because the reader also clicks in a view without steps. Adding them again does nothing.
    window.addEventListener('keydown', noteTabbing, true);
    window.addEventListener('pointerdown', noteTabbing, true);
    const onKey = (event: KeyboardEvent): void => {
      const action = actions[event.key];
      if (!action || event.ctrlKey || event.metaKey || event.altKey || isForControl(event)) return;
      // The control that was clicked last must not act too, neither when the key goes down nor when it comes up.
      event.preventDefault();
      event.stopPropagation();
      if (event.type === 'keydown') action();
    };
    const listening = new AbortController();
    for (const type of ['keydown', 'keyup'] as const)
      document.addEventListener(type, onKey, { capture: true, signal: listening.signal });
    return () => listening.abort();
  });
}
