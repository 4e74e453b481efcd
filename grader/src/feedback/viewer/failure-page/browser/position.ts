import { useLayoutEffect, useState } from 'preact/hooks';

/** Browsers limit how often a page may change its address. After a burst of changes, it waits for a pause. */
const BURST = { count: 30, ms: 10_000 };
const PAUSE_MS = 300;
let changeTimes: readonly number[] = [];

const HASH =
  /^#?(?:(whole|history)(?:-(?=\d)|(?=&|$)))?(?:(\d+)(?:-(\d+))?)?(?:&causes=(\d+))?((?:&hide=[^&]*)*)$/;

export type Part = 'excerpt' | 'whole' | 'history';

/** What the whole run leaves out. */
export interface Filters {
  /** Types of messages. */
  readonly hidden: readonly string[];
  /** Only this step and its causes are shown. */
  readonly anchor?: number | undefined;
}

export interface Position {
  readonly part: Part;
  /** Absent until the reader selects a step. */
  readonly step: number | undefined;
  /** The visit in the debugger, if the reader chose one. */
  readonly visit?: number | undefined;
  readonly filters?: Filters | undefined;
  /** The end of the address, from `#`, if it names no position. */
  readonly unreadable?: string;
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

/**
 * The position of the reader. The address keeps it, such as `#12`, `#whole-12`, `#history`, with a visit `#12-340`, or with
 * filters `#whole-12&causes=15&hide=ping&hide=pong`.
 */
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
function hashOf({ part, step, visit, filters }: Position, keySteps: readonly number[] | undefined): string {
  const isWhole = keySteps && (part === 'whole' || (step !== undefined && !keySteps.includes(step)));
  const name = part === 'history' ? part : isWhole ? 'whole' : undefined;
  const place = [name, step, step === undefined ? undefined : visit].filter((one) => one !== undefined);
  const causes = filters?.anchor === undefined ? '' : `&causes=${filters.anchor}`;
  const hidden = filters?.hidden.map((type) => `&${new URLSearchParams({ hide: type })}`) ?? [];
  return place.join('-') + causes + hidden.join('');
}

function readAddress(): Position {
  const match = HASH.exec(location.hash);
  if (match === null) return { part: 'excerpt', step: undefined, unreadable: location.hash, isLinked: true };
  const [, name, step, visit, anchor, hidden] = match;
  const numberOf = (digits: string | undefined): number | undefined => (digits ? Number(digits) : undefined);
  return {
    part: name === 'history' ? name : name || anchor || hidden ? 'whole' : 'excerpt',
    step: numberOf(step),
    visit: numberOf(visit),
    filters: { hidden: new URLSearchParams(hidden).getAll('hide'), anchor: numberOf(anchor) },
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
