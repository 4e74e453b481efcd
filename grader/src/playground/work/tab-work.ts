/** Connects a visitor's work to this browser tab: its storage, other tabs, leaving, and crashes. */
import type { Exercise } from '../exercise.ts';
import { keysOf, newKey, prefixOf } from './versions.ts';
import { PROBE_PREFIX, Work } from './work.ts';

/** `possible`: without HTTPS there are no locks, so a check that still runs in another tab looks like a crash. */
export type Crash = 'certain' | 'possible';

export class TabWork extends Work {
  readonly exercise: Exercise;
  /** Whether a check of this lab ended with its tab. The first page that opens afterward has it, until its next check. */
  crash: Crash | undefined;
  readonly #markPrefix: string;

  constructor(exercise: Exercise) {
    super(exercise, siteOf(exercise), () => localStorage);
    this.exercise = exercise;
    this.#markPrefix = prefixOf('check', siteOf(exercise), exercise.folder);
    if (this.problem !== 'denied') {
      void findCrash(this.#markPrefix).then((crash) => {
        this.crash = crash;
        this.sync();
      });
    }
    addEventListener('storage', ({ key }) => {
      if (!key?.startsWith(PROBE_PREFIX)) this.sync();
    });
    // A page in the back-forward cache gets no storage events.
    addEventListener('pageshow', () => this.sync());
    addEventListener('beforeunload', (event) => {
      if (this.hasUnsaved) this.sync();
      if (this.hasUnsaved) event.preventDefault();
    });
  }

  /** Runs a check. A mark is stored meanwhile, and only a crash leaves it behind. */
  async during<T>(check: () => Promise<T>): Promise<T> {
    this.crash = undefined;
    this.sync();
    const key = newKey(this.#markPrefix);
    const unmark = (): void => quietly(() => localStorage.removeItem(key));
    const run = async (): Promise<T> => {
      quietly(() => localStorage.setItem(key, ''));
      addEventListener('pagehide', unmark);
      try {
        return await check();
      } finally {
        removeEventListener('pagehide', unmark);
        unmark();
      }
    };
    return isSecureContext && this.problem !== 'denied' ? navigator.locks.request(key, run) : run();
  }
}

/** Copies of a course have the same id, and one address can serve different courses in turn, so it takes both to name a site. */
export function siteOf({ site }: Exercise): string {
  return `${site.id} ${new URL('.', new URL(site.indexUrl, location.href)).pathname}`;
}

/** The browser releases a tab's lock when the tab dies, so a mark without its lock is a crash. */
async function findCrash(prefix: string): Promise<Crash | undefined> {
  const marks = keysOf(localStorage, prefix);
  if (marks.length === 0) return undefined;
  const held = isSecureContext ? ((await navigator.locks.query()).held ?? []) : [];
  const left = marks.filter((key) => !held.some(({ name }) => name === key) && key in localStorage);
  for (const key of left) localStorage.removeItem(key);
  if (left.length === 0) return undefined;
  return isSecureContext ? 'certain' : 'possible';
}

/** A check also runs if storage fails, which the bar already says. */
function quietly(action: () => void): void {
  try {
    action();
  } catch {}
}
