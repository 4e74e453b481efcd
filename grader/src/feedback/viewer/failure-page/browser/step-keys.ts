import type { TraceStep } from 'harness/trace';
import { useLayoutEffect } from 'preact/hooks';

/** A call of a check has no event. */
type ChosenStep = Pick<TraceStep, 'step'> & Partial<Pick<TraceStep, 'event'>>;

/** Selects steps with the keyboard. `/` goes to the search field, if the page has one. */
export function useStepKeys(
  chosen: ChosenStep | undefined,
  events: readonly { readonly step: number }[],
  wrong: number | undefined,
  select: (step: number) => void,
): void {
  // Not after the next frame: a second key press may come earlier.
  useLayoutEffect(() => {
    const at = chosen === undefined ? -1 : events.findIndex(({ step }) => step >= chosen.step);
    const later = events[Math.min(at + 1, events.length - 1)]?.step;
    const earlier = events[at < 0 ? events.length - 1 : Math.max(at - 1, 0)]?.step;
    const stepsByKey: Readonly<Record<string, number | undefined>> = {
      ArrowRight: later,
      ArrowDown: later,
      ArrowLeft: earlier,
      ArrowUp: earlier,
      Home: events[0]?.step,
      End: events.at(-1)?.step,
      c: chosen?.event?.type === 'deliver' ? chosen.event.send : undefined,
      w: wrong,
    };
    const onKeyDown = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof Element && event.target.matches('input, select, textarea');
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping) return;
      const field = event.key === '/' ? document.querySelector<HTMLInputElement>('.find') : null;
      field?.focus();
      const next = stepsByKey[event.key];
      if (next !== undefined) select(next);
      if (next !== undefined || field !== null) event.preventDefault();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [chosen, events, wrong, select]);
}
