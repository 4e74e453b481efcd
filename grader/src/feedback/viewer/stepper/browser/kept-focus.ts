/** If the control that has the keyboard's focus disappears or is disabled, the focus moves to the event in its place. */
import { useEffect, useLayoutEffect } from 'preact/hooks';

/** Faults are left out, so that pressing Enter again doesn't lose a message or crash a node. */
const EVENTS = '.next :is(.deliver, .request, .timer):enabled';
/** For a run without such events, in the order of preference. */
const FALLBACKS: readonly string[] = ['.next button:enabled', 'nav .back:enabled', 'nav button:enabled'];

/** Keeps the focus across each render of the calling component. */
export function useKeptFocus(): void {
  // A component renders before its elements change.
  const focused = document.activeElement;
  const place = focused === null ? 0 : placeOf(focused);
  useLayoutEffect(() => {
    if (!(focused instanceof HTMLElement || focused instanceof SVGElement) || focused === document.body)
      return;
    const isUsable = focused.isConnected && !focused.matches(':disabled');
    // An element also loses the focus when it moves among its siblings.
    const target = isUsable ? focused : controlAt(place);
    target?.focus({ preventScroll: true });
  });
}

/** Scrolls to the event that has the keyboard's focus, whenever `position` changes. */
export function useFocusInView(position: object): void {
  // Not a layout effect, because the picture scrolls to the new step first.
  useEffect(() => {
    document.querySelector('.next :focus-visible')?.scrollIntoView({ block: 'nearest' });
  }, [position]);
}

/** The number of events before a control. A control outside the list counts as its start. */
function placeOf(control: Element): number {
  if (control.closest('.next') === null) return 0;
  const own = control.closest('.flight') ?? control;
  return [...document.querySelectorAll(EVENTS)].filter(
    (event) => (own.compareDocumentPosition(event) & Node.DOCUMENT_POSITION_PRECEDING) !== 0,
  ).length;
}

function controlAt(place: number): HTMLElement | undefined {
  const events = [...document.querySelectorAll<HTMLElement>(EVENTS)];
  const fallbacks = FALLBACKS.flatMap((selector) => document.querySelector<HTMLElement>(selector) ?? []);
  return events[place] ?? events.at(-1) ?? fallbacks[0];
}
