import { useLayoutEffect, useState } from 'preact/hooks';

/** Browsers limit how often a page may change its address. */
const ADDRESS_MS = 300;

export type Part = 'excerpt' | 'whole' | 'history';

export interface Position {
  readonly part: Part;
  /** Absent until the reader selects a step. */
  readonly step: number | undefined;
  /** The visit in the debugger, if the reader chose one. */
  readonly visit?: number | undefined;
  /** The reader jumped here, so the focus follows. */
  readonly isJump?: boolean;
}

interface Navigation {
  readonly position: Position;
  readonly move: (to: Position) => void;
  /** Moves so that the browser's Back returns to `from`. */
  readonly jump: (to: Position, from: Position) => void;
  /** Absent unless a jump led here. */
  readonly back: (() => void) | undefined;
}

/** The position of the reader. The address keeps it, such as `#12`, `#whole-12`, or with a visit `#12-340`. */
export function usePosition(keySteps: readonly number[]): Navigation {
  const [position, move] = useState(readAddress);
  const isWhole = (part: Part, step: number): boolean =>
    keySteps.length > 0 && (part === 'whole' || !keySteps.includes(step));
  const addressOf = ({ part, step, visit }: Position): string =>
    step === undefined
      ? '#'
      : `#${isWhole(part, step) ? 'whole-' : ''}${step}${visit === undefined ? '' : `-${visit}`}`;
  useLayoutEffect(() => {
    if (position.step === undefined) return undefined;
    const timer = setTimeout(() => history.replaceState(history.state, '', addressOf(position)), ADDRESS_MS);
    return () => clearTimeout(timer);
  }, [position]);
  useLayoutEffect(() => {
    // Restoring the page's scroll position would hide the line that gets the focus.
    history.scrollRestoration = 'manual';
    const follow = (): void => move({ ...readAddress(), isJump: true });
    // Also fires when the reader edits the part after `#`.
    window.addEventListener('popstate', follow);
    return () => window.removeEventListener('popstate', follow);
  }, []);
  return {
    position,
    move,
    jump: (to, from) => {
      history.replaceState(history.state, '', addressOf(from));
      history.pushState('jumped', '', addressOf(to));
      move({ ...to, isJump: true });
    },
    back: history.state === 'jumped' ? () => history.back() : undefined,
  };
}

function readAddress(): Position {
  const [, whole, step, visit] = /^#(whole-)?(\d+)(?:-(\d+))?$/.exec(location.hash) ?? [];
  return {
    part: whole === undefined ? 'excerpt' : 'whole',
    step: step === undefined ? undefined : Number(step),
    visit: visit === undefined ? undefined : Number(visit),
  };
}
