/** What the wrong step of a run depends on, and what happened there. */
import { formatValue } from '../checks/format-value.ts';
import { isUnsafe } from '../run/failure.ts';
import { typeOf } from '../sim/causal-past.ts';
import type { Trace } from '../sim/trace.ts';
import { quote } from './expression-changes.ts';
import type { Use } from './flow.ts';
import type { Followed } from './observe.ts';
import type { Evidence } from './records.ts';
import type { Site } from './sites.ts';
import { isTerm, kindOf } from './vocabulary.ts';

/** A statement that is further away explains nothing. */
const MAX_DISTANCE = 8;
const MAX_OF_KIND = 3;
const MAX_VALUES = 3;
const MAX_EFFECTS = 20;

type Line = Pick<Site, 'path' | 'line'>;

export class Slice {
  /** By site: how many statements are between it and the wrong step. */
  readonly distances = new Map<Site, number>();
  /** The nearest first. */
  readonly #reached = new Map<Use, number>();
  readonly #uses: readonly Use[];
  /** The statements of the wrong step, and of the earlier step that a rule blames. */
  readonly #wrong: readonly Use[];
  readonly #shown = new Map<number, Trace['steps'][number] | undefined>();
  readonly #hasThrown: boolean;
  readonly #sourcesOf: (use: Use) => readonly Use[];

  constructor({ uses, failure, reported, isShown }: Followed) {
    const { run, history, kind, guarantee } = failure;
    for (const [i, step] of (isShown ? (run?.shownSteps ?? []) : []).entries())
      this.#shown.set(step, run?.trace?.steps[i]);
    this.#hasThrown = kind === 'thrown';
    const violation =
      run?.firstViolation && reported?.findings.causeOf({ guarantee, hasThrown: this.#hasThrown });
    const own = uses.filter(({ simulation }) => simulation === reported?.simulation);
    // A run that stalls, or whose history is wrong as a whole, has no wrong step.
    const endsWrong = run === undefined || this.#hasThrown || (isUnsafe(failure) && history === undefined);
    const steps = violation ? [violation.step, violation.causeStep] : endsWrong ? [own.at(-1)?.step] : [];
    this.#uses = own.filter(({ step }) => step <= (steps[0] ?? step));
    this.#wrong = own.filter(({ step }) => steps.includes(step));
    const all = reported?.simulation.trace?.trace().steps ?? [];
    const sends = own.filter(({ sent }) => sent !== undefined);
    this.#sourcesOf = ({ sources, step }) => {
      const event = all[step - 1]?.event;
      // Each statement of a handler depends on its message.
      return event?.type === 'deliver'
        ? [
            ...sources,
            ...sends.filter((one) => one.step === event.send && one.sent === typeOf(event.message)),
          ]
        : [...sources];
    };
    const last = this.#wrong.at(-1);
    let layer = this.#wrong.filter((use) => use === last || (use.hasEffect && !this.#hasThrown));
    for (let distance = 0; distance <= MAX_DISTANCE; distance++) {
      // A caller is as near as the helper that it calls.
      layer = [...new Set(layer.flatMap(withCallers))].filter((use) => !this.#reached.has(use));
      for (const use of layer) {
        this.#reached.set(use, distance);
        for (const site of [use.site, ...use.values.keys()])
          if (!this.distances.has(site)) this.distances.set(site, distance);
      }
      layer = [...layer.flatMap(this.#sourcesOf), ...(distance === 1 && !this.#hasThrown ? this.#wrong : [])];
    }
  }

  /** The earlier assignments and messages whose values reached the wrong step, the most suspect first. Those that `near` read come before others. */
  origins(suspicionOf: (site: Site) => number, near: readonly Line[]): Evidence[] {
    const wrong = new Set(this.#wrong);
    const read = new Set(
      near.flatMap((line) => this.#useAt(line) ?? []).flatMap((use) => this.#sourcesOf(use)),
    );
    const ranked = [...this.#reached].flatMap(([use, distance]) => {
      const what = distance === 0 || (wrong.has(use) && !this.#hasThrown) ? undefined : deedOf(use);
      if (what === undefined) return [];
      // A method that only keeps its parameter didn't choose the value.
      const by = use.caller !== undefined && keepsParameter(use) ? use.caller : use;
      const site = by === use ? (use.write?.site ?? use.site) : by.site;
      const odds =
        (this.#hasThrown && isFrozen(use.write?.value) ? 10 : 1) *
        (read.has(use) ? 4 : 1) *
        (site.fn === undefined || use.sent ? 0.5 : 1);
      const text = `${by === use ? '' : 'called the code that '}${what}${this.#when(use)}, and the ${this.#hasThrown ? 'error' : 'wrong step'} depends on that`;
      return {
        path: site.path,
        line: site.line,
        text,
        rank: (odds * suspicionOf(site)) / (1 + distance) ** 2,
      };
    });
    return bestOf(ranked.filter((one) => !near.some((line) => isSameLine(one, line))));
  }

  /** The lines at which the wrong step had an effect or ended. Each text is like one of `valuesAt`. */
  get effects(): Evidence[] {
    return this.#wrong
      .filter((use, i, all) => use.hasEffect || i === all.length - 1)
      .slice(-MAX_EFFECTS)
      .map((use) => ({ path: use.site.path, line: use.site.line, text: this.#describe(use, use.site) }));
  }

  /** The comparisons on which the wrong step depends. Those that are nearer, more suspect and more complex come first. */
  tests(suspicionOf: (site: Site) => number): Evidence[] {
    const wrong = new Set(this.#wrong);
    const ranked = [...this.#reached].flatMap(([use, distance]) => {
      const sites = wrong.has(use) ? [...use.values.keys()].filter(isComparison) : [];
      const last = sites.at(-1);
      if (last === undefined) return [];
      const rank = (suspicionOf(last) * sites.length) / (2 + distance);
      return { path: last.path, line: last.line, text: `was tested${this.#describe(use, last)}`, rank };
    });
    return bestOf(ranked);
  }

  /** Such as " in step 4 (20 ms), with `rnd` = 3". Empty if nothing is known. */
  valuesAt(at: Line): string {
    const use = this.#useAt(at);
    return use === undefined ? '' : this.#describe(use, at);
  }

  /** The execution of a line that is nearest to the wrong step. */
  #useAt(at: Line): Use | undefined {
    const isThere = ({ site, values }: Use): boolean =>
      !site.isEntry && [site, ...values.keys()].some((one) => isSameLine(one, at));
    return [...this.#reached.keys()].find(isThere) ?? this.#uses.findLast(isThere);
  }

  #describe(use: Use, { line }: Pick<Site, 'line'>): string {
    const named = [...use.values].flatMap(([site, value]) => {
      const isNamed = site.line === line && (isTerm(site) || site.node.type === 'CallExpression');
      const name =
        isNamed && isShown(value) && (value !== undefined || isTerm(site)) ? quote(site.text, '') : '';
      return name === '' || /^`(undefined|[A-Z_]+)`$/.test(name) ? [] : [`${name} = ${formatValue(value)}`];
    });
    const values = [...new Set(named)].slice(0, MAX_VALUES).join(', ');
    return this.#when(use) + (values && ` with ${values}`);
  }

  #when({ simulation, step }: Use): string {
    const shown = this.#shown.get(step);
    if (simulation === undefined || this.#shown.size === 0) return '';
    return shown === undefined
      ? ' earlier in the run'
      : ` in step ${shown.step} (node ${shown.node}, ${shown.time} ms)`;
  }
}

function bestOf(ranked: readonly (Evidence & { readonly rank: number })[]): Evidence[] {
  return ranked
    .toSorted((a, b) => b.rank - a.rank)
    .filter((one, i, all) => all.findIndex((other) => isSameLine(one, other)) === i)
    .slice(0, MAX_OF_KIND)
    .map(({ rank: _, ...evidence }) => evidence);
}

function withCallers(use: Use): Use[] {
  return use.caller === undefined ? [use] : [use, ...withCallers(use.caller)];
}

function isComparison({ node }: Site): boolean {
  return node.type === 'BinaryExpression' && /^([<>]=?|[!=]==?)$/.test(node.operator);
}

function isSameLine(a: Line, b: Line): boolean {
  return a.path === b.path && a.line === b.line;
}

/** What a statement did that outlasts its step, if it is of interest. */
function deedOf({ write, sent }: Use): string | undefined {
  if (sent !== undefined) return `sent the message ${formatValue(sent)}`;
  if (write === undefined) return undefined;
  const { site, target, method, value } = write;
  const shown = isShown(value) ? formatValue(value) : undefined;
  if (method === 'put') return `stored ${shown === undefined ? 'a value' : `the key ${shown}`}`;
  const name = quote(target, 'a field');
  if (method !== undefined) return `changed ${name} with \`${method}\``;
  if (!isData(value) || isSetting(site)) return undefined;
  return `set ${name}${shown === undefined ? (isFrozen(value) ? ' to a frozen value' : '') : ` to ${shown}`}`;
}

/** Whether it assigns a variable that no statement of its function has set. */
function keepsParameter({ write, sources, caller }: Use): boolean {
  const node = write?.site.node;
  return (
    node?.type === 'AssignmentExpression' &&
    node.right.type === 'Identifier' &&
    [...sources].every((one) => one === caller)
  );
}

/** Objects may have changed since, and long texts take too much room. */
function isShown(value: unknown): boolean {
  return Object(value) !== value && String(value).length <= 24;
}

function isFrozen(value: unknown): boolean {
  return Object(value) === value && Object.isFrozen(value);
}

/** Not one of the parts that a node is made of. */
function isData(value: unknown): boolean {
  if (kindOf(value) !== 'object') return typeof value !== 'function';
  return Object.getPrototypeOf(value) === Object.prototype && !Object.hasOwn(Object(value), 'storage');
}

/** Whether a constructor only keeps one of its parameters here. */
function isSetting({ node, fn, owner }: Site): boolean {
  const members = owner?.type === 'ClassBody' ? owner.body : [];
  return (
    node.type === 'AssignmentExpression' &&
    node.right.type === 'Identifier' &&
    members.some((one) => one.type === 'MethodDefinition' && one.kind === 'constructor' && one.value === fn)
  );
}
