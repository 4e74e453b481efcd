import { useLayoutEffect } from 'preact/hooks';
import { type ChosenStep, stepAfterKey } from '../related-steps.ts';

/** Selects steps with the keyboard. `/` goes to the search field, if the page has one. */
export function useStepKeys(
  chosen: ChosenStep | undefined,
  events: readonly { readonly step: number }[],
  wrong: number | undefined,
  select: (step: number) => void,
): void {
  // Not after the next frame: a second key press may come earlier.
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof Element && event.target.matches('input, select, textarea');
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping) return;
      const field = event.key === '/' ? document.querySelector<HTMLInputElement>('.find') : null;
      field?.focus();
      const next = stepAfterKey(event.key, chosen, events, wrong);
      if (next !== undefined) select(next);
      if (next !== undefined || field !== null) event.preventDefault();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [chosen, events, wrong, select]);
}
