/** What the failing run and the rest of the code say about a change, before it is tried. */
import type { AnyNode } from 'acorn';
import type { Change } from './change.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import type { Site, Sites } from './sites.ts';
import { type Slice, withCallers } from './slice.ts';
import { isSwitch } from './steering.ts';
import { hasThrown } from './trials.ts';

/** The odds of a change with a lead are multiplied by this. */
export const ODDS_OF_LEAD = 12;
/** Two functions do similar work if they have so many fields to assign or methods to call in common. */
const MIN_SHARED_ACTIONS = 2;
/** The steps at the end of a message loop that cover one turn of it. */
const STEPS_OF_TURN = 6;

export class Leads {
  readonly #slice: Slice | undefined;
  /** The assignments that made a number smaller, on which the wrong step depends. */
  readonly #lowering: ReadonlySet<Site>;
  /** In a message loop: the statements that send, and those that call them. */
  readonly #answering: ReadonlySet<Site> | undefined;
  readonly #thrower: Site | undefined;
  /** By function: the calls without arguments that similar functions make, and it doesn't. */
  readonly #lacking: ReadonlyMap<AnyNode | undefined, ReadonlySet<string>>;

  constructor(sites: Sites, followed: Followed | undefined, slice: Slice | undefined) {
    const uses = followed?.uses ?? [];
    this.#slice = slice;
    this.#lowering = new Set(
      uses.flatMap(({ hasLowered, write }) =>
        hasLowered && write && slice?.distances.has(write.site) && !isReset(write.site) ? write.site : [],
      ),
    );
    const isLoop = followed?.failure.isLoop === true;
    this.#answering = isLoop ? sendersAtEnd(uses) : undefined;
    const hasCrashed = followed?.failure.run !== undefined && hasThrown(followed) && !isLoop;
    this.#thrower = hasCrashed ? followed.last?.site : undefined;
    this.#lacking = lackingCalls(sites);
  }

  /** Whether something other than a trial points to this change. */
  supports({ site, where, code, also }: Change): boolean {
    if (where !== 'instead') return this.#lacking.get(site.fn)?.has(code) === true;
    if (code === '' && also === undefined) return this.#answering?.has(site) === true;
    return this.#lowering.has(site) && code.includes(')=Math.max(');
  }

  /** Any change that keeps a run from getting to an exception or a loop makes it pass, so it must be on the way there. */
  allows(change: Change): boolean {
    const { site, isSuggested } = change;
    if (this.#answering !== undefined) return [...this.#answering].some(({ fn }) => fn === site.fn);
    if (this.#thrower === undefined || this.#thrower.fn === site.fn || isSuggested === true) return true;
    return !isSwitch(change) && !this.isRemote(change);
  }

  /** Whether the wrong step is known not to depend on the changed code. */
  isRemote({ site }: Change): boolean {
    return this.#slice !== undefined && !this.#slice.distances.has(site);
  }
}

/** An assignment of a constant is meant to go back. */
function isReset({ text }: Site): boolean {
  return /= (-?\d+|[A-Z_]+\d*)$/.test(text);
}

function sendersAtEnd(uses: readonly Use[]): ReadonlySet<Site> {
  const since = (uses.at(-1)?.step ?? 0) - STEPS_OF_TURN;
  const sends = uses.filter(({ step, sent }) => step > since && sent !== undefined);
  return new Set(sends.flatMap(withCallers).map(({ site }) => site));
}

function lackingCalls(sites: Sites): ReadonlyMap<AnyNode | undefined, ReadonlySet<string>> {
  const functions = new Map<AnyNode | undefined, { owner: AnyNode | undefined; actions: Set<string> }>();
  for (const { node, fn, owner, text } of sites.all) {
    const action = /^this\.[\w$]+(\(\);$| =)/.exec(text)?.[0];
    if (node.type !== 'ExpressionStatement' || action === undefined) continue;
    functions.set(fn, { owner, actions: (functions.get(fn)?.actions ?? new Set<string>()).add(action) });
  }
  return new Map(
    [...functions].map(([fn, { owner, actions }]) => {
      const similar = [...functions.values()].filter(
        (other) =>
          other.owner === owner &&
          [...other.actions].filter((one) => actions.has(one)).length >= MIN_SHARED_ACTIONS,
      );
      const all = similar.flatMap((other) => [...other.actions]);
      return [fn, new Set(all.filter((one) => one.endsWith(';') && !actions.has(one)))];
    }),
  );
}
