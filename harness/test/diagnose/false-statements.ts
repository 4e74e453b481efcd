/** Compares each statement of a diagnosis with the simulator's trace, and with what probes saw in the same run. */
import type { Chain, Recording } from '../../src/diagnose/chain-records.ts';
import type { TraceStep } from '../../src/sim/traces/trace.ts';
import { bare, type Seen } from './probes.ts';

export interface Truth {
  /** None for direct calls. */
  readonly steps: readonly TraceStep[];
  readonly seen: readonly Seen[];
}

interface Context extends Truth {
  readonly link: Chain[number];
  readonly step: TraceStep | undefined;
  /** What was seen in its step. */
  readonly own: readonly Seen[];
}

/** Each kind of caption, without its function and time, and what makes it true. */
const SENTENCES: Record<string, [RegExp, (context: Context, ...words: string[]) => boolean]> = {
  ran: [/^$/, ({ own }) => own.length > 0],
  lost: [
    /^, which (?:wrote|changed|stored) (.*) before the crash$/,
    ({ steps, step, own }) =>
      own.length > 0 &&
      steps.slice(step.step).some(({ node, event }) => node === step.node && event.type === 'crash'),
  ],
  wrote: [
    /^, which (?:wrote|changed|deleted) (.*)$/,
    ({ seen, own, link }, name) =>
      seen.some((one) => isNamed(one, name) && one.writes?.at(-1).step === link.step) ||
      own.some(({ changed }) => changed !== undefined && name.includes(changed)),
  ],
  removed: [
    /^, which removed (.*)$/,
    ({ own, link, step }, what) => {
      if (what.endsWith(' on disk')) return step.effects.some(({ type }) => type === 'put');
      const main = own.filter((one) => link.lines.some(({ line, rank }) => rank < 2 && line === one.line));
      const names = main.flatMap(({ wrote, changed }) => wrote?.key ?? changed?.replace(/^this\./, '') ?? []);
      return names.some((name) => what.includes(name));
    },
  ],
  supplied: [
    /^, which supplied (.*)$/,
    ({ seen, link }, name) => seen.some((one) => isNamed(one, name) && one.step >= link.step),
  ],
  answered: [
    /^, which answered$/,
    ({ step: { event, effects } }) => effects.some(({ type, to }) => type === 'send' && to === event.from),
  ],
  lacks: [/^, which made the object that lacks the field$/, ({ link }) => link.lines[0].code.includes('{')],
  threw: [/^, which threw$/, ({ steps, step }) => step === steps.at(-1)],
};

/** Adds the kinds of statements that it checked to `kinds`. A sentence of an unknown kind counts as false. */
export function falseInChain(chain: Chain, truth: Truth, kinds: Set<string>): readonly string[] {
  return chain.flatMap((link) => {
    const own = truth.seen.filter(({ step }) => step === link.step);
    const step = truth.steps[link.step - 1];
    const sentence = link.text
      .replace(/^in \w+/, '')
      .replace(` on node ${step?.node}`, '')
      .replace(` at ${step?.time} ms`, '');
    const [kind, [pattern, isTrue] = []] =
      Object.entries(SENTENCES).find(([, [one]]) => one.test(sentence)) ?? [];
    kinds.add(kind);
    const context = { ...truth, link, step, own };
    const wrong = link.lines.flatMap(({ line, values, rank }) => {
      const here = own.filter((one) => one.line === line);
      if (values[0] === 'not reached') {
        kinds.add('notReached');
        return here.length > 0 ? `line ${line} was reached` : [];
      }
      if (rank < 2 && here.length === 0) return `line ${line} did not run`;
      return values.filter((value) => !here.some((one) => shows(value, one))).map((one) => `${line}: ${one}`);
    });
    return isTrue?.(context, ...pattern.exec(sentence).slice(1)) ? wrong : [link.text, ...wrong];
  });
}

/** Checks the values of the failure page, and that the visit behind a field is its last assignment. */
export function falseInRecording({ calls, visits }: Recording, { seen }: Truth): readonly string[] {
  const byPlace = new Map<string, Seen[]>();
  for (const one of seen) {
    const place = `${one.step}:${one.line}`;
    if (!byPlace.has(place)) byPlace.set(place, []);
    byPlace.get(place).push(one);
  }
  return visits.flatMap(({ call, values }) =>
    values.flatMap(({ name, text, line, from }) => {
      const place = `${calls[call].step}:${line}`;
      const reads = byPlace.get(place)?.filter((one) => shows(`${name} = ${text}`, one)) ?? [];
      if (reads.length === 0) return `step and line ${place}: ${name} = ${text}`;
      // The origin of a collection is its last change.
      if (from === undefined || /^[[{]/.test(text)) return [];
      const origin = `${calls[visits[from].call].step}:${visits[from].line}`;
      const writers = reads
        .map(({ writes }) => writes?.at(-1))
        .map((one) => one && `${one.step}:${one.line}`);
      return writers.some((one) => (one ?? origin) === origin)
        ? []
        : `${place}: ${name} comes from ${origin}`;
    }),
  );
}

function shows(value: string, one: Seen): boolean {
  const [, name, text] = /^(.*?) = (.*)$/.exec(value) ?? [];
  return name !== undefined && isNamed(one, name) && fits(text, one.text);
}

function isNamed(one: Seen, name: string): boolean {
  if (name.startsWith('….')) return one.name?.endsWith(name.slice(1)) === true;
  return name.endsWith('(…)') ? one.name?.includes(name.slice(0, -3)) === true : one.name === bare(name);
}

/** Whether `shown` is `whole`, or shortens it. */
function fits(shown: string, whole: string | undefined): boolean {
  if (shown === whole) return true;
  const pattern = shown.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/…|\d+ items?/g, '.*');
  return whole !== undefined && new RegExp(`^${pattern}$`).test(whole);
}
