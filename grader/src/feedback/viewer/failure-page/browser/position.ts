import { useLayoutEffect, useState } from 'preact/hooks';

/** Browsers limit how often a page may change its address. After a burst of changes, it waits for a pause. */
const BURST = { count: 30, ms: 10_000 };
const PAUSE_MS = 300;
let changeTimes: readonly number[] = [];

export type Part = 'excerpt' | 'whole' | 'history';

export interface Position {
  readonly part: Part;
  /** Absent until the reader selects a step. */
  readonly step: number | undefined;
  /** The visit in the debugger, if the reader chose one. */
  readonly visit?: number | undefined;
  /** The reader jumped here, so the focus follows. */
  readonly isJump?: boolean;
  /** It was read from the address, so the address stays as it is. */
  readonly isLinked?: boolean;
}

interface Navigation {
  readonly position: Position;
  readonly move: (to: Position) => void;
  /** Moves so that the browser's Back returns to `from`. */
  readonly jump: (to: Position, from: Position) => void;
  /** Absent unless a jump led here. */
  readonly back: (() => void) | undefined;
}

/** The position of the reader. The address keeps it, such as `#12`, `#whole-12`, `#history`, or with a visit `#12-340`. */
export function usePosition(keySteps: readonly number[] | undefined): Navigation {
  const [position, move] = useState(readAddress);
  const addressOf = (one: Position): string => {
    const address = new URL(location.href);
    address.hash = hashOf(one, keySteps);
    return address.href;
  };
  useLayoutEffect(() => (position.isLinked ? undefined : replaceAddress(addressOf(position))), [position]);
  useLayoutEffect(() => {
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

/** A page without a picture of `keySteps` always shows the whole run, so its address needn't say so. */
function hashOf({ part, step, visit }: Position, keySteps: readonly number[] | undefined): string {
  const isWhole = keySteps && (part === 'whole' || (step !== undefined && !keySteps.includes(step)));
  const name = part === 'history' ? part : isWhole ? 'whole' : undefined;
  return [name, step, step === undefined ? undefined : visit].filter((one) => one !== undefined).join('-');
}

function readAddress(): Position {
  const [, name, step, visit] =
    /^#(?:(whole|history)(?:-|$))?(?:(\d+)(?:-(\d+))?)?$/.exec(location.hash) ?? [];
  return {
    part: name === 'whole' || name === 'history' ? name : 'excerpt',
    step: step === undefined ? undefined : Number(step),
    visit: visit === undefined ? undefined : Number(visit),
    isLinked: true,
  };
}

/** Returns a function that cancels the change, if it has to wait. */
function replaceAddress(address: string): (() => void) | undefined {
  const replace = (): void => history.replaceState(history.state, '', address);
  const now = performance.now();
  changeTimes = changeTimes.filter((time) => now - time < BURST.ms);
  if (changeTimes.length >= BURST.count) {
    const timer = setTimeout(replace, PAUSE_MS);
    return () => clearTimeout(timer);
  }
  changeTimes = [...changeTimes, now];
  replace();
  return undefined;
}
