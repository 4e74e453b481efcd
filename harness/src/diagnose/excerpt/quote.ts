/**
 * Quotes the code of a focus, with the values that it read.
 *
 * A place has its main line, and the related lines that fit: the rest of its expression, its condition, and the code that it
 * skipped. Lines that ran next to them fill it up. An exception has one line for each call.
 */
import type { Chain } from '../chain-records.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { GONE } from '../graph/writes.ts';
import { isConstant, skippedBy } from './conditions.ts';
import type { Focus } from './focus.ts';
import { type Origin, originOf } from './origin.ts';
import { isWriteOf, stackOf } from './trail.ts';
import type { Words } from './words.ts';

type Link = Chain[number];

/** One place of an excerpt. */
export interface Quote {
  readonly link: Link;
  /** For each line: what the debugger opens. */
  readonly evaluations: readonly (Evaluation | undefined)[];
}

const USUAL_LINES = 3;
const MAX_CALLS = 5;
const MAX_LINES = 4;
const MAX_VALUES = 3;
/** In characters. */
const MAX_CODE = 200;
const MAX_OBJECT = 30;
/** Of lines that are only context. */
const LOWEST_RANK = 2;

export class Quoter {
  readonly #run: RecordedRun;
  readonly #words: Words;

  constructor(run: RecordedRun, words: Words) {
    this.#run = run;
    this.#words = words;
  }

  /** The focus, and the origin of its value unless that is among its lines. */
  excerptOf(focus: Focus): readonly Quote[] {
    const first = focus.kind === 'thrown' ? this.#stack(focus) : this.#place(focus);
    if (focus.answer) return [first, this.#second(focus.answer, focus.at, 'answered')];
    const origin = originOf(focus, this.#run.graph);
    const isQuoted = ({ call, site }: Evaluation): boolean =>
      call.step === focus.at.call.step &&
      first.link.lines.some(({ path, line }) => path === site.path && line === site.line);
    if (origin === undefined || isQuoted(origin.at)) return [first];
    return [first, this.#second(origin.at, origin.read, this.#deedOf(origin))];
  }

  #stack({ at, guard }: Focus): Quote {
    const evaluations = stackOf(at).slice(0, MAX_CALLS);
    const lines = evaluations.flatMap((one, i) =>
      this.#lines(i === 0 && guard ? [one, guard] : [one], [one.site.line], i === 0 ? 0 : LOWEST_RANK).map(
        (line) => ({ ...line, fn: this.#words.placeOf(one).fn }),
      ),
    );
    return { evaluations, link: { ...this.#caption(at, ', which threw'), lines } };
  }

  #place({ at, kind, guard }: Focus): Quote {
    const { graph } = this.#run;
    const main = kind === 'action' ? (guard ?? at) : at;
    const [skipped] = kind === 'stop' ? skippedBy(at, graph) : [];
    const skippedLine = skipped && graph.sites.placeOf(skipped)?.line;
    const lastLine = graph.sites.placeOf(main.site.node, 'end')?.line;
    const numbers = this.#around(main, [lastLine, skippedLine, guard?.site.line, at.site.line]);
    const evaluations = numbers.map((line) => (line === main.site.line ? main : this.#ranAt(line, main)));
    const lines = this.#lines(guard ? [main, guard] : [main], numbers, 0).map((one, i) =>
      one.line === skippedLine && !evaluations[i] ? { ...one, values: ['not reached'] } : one,
    );
    return { evaluations, link: { ...this.#caption(main), ...(kind === 'stop' && { isStop: true }), lines } };
  }

  /** The numbers of consecutive lines. */
  #around(main: Evaluation, related: readonly (number | undefined)[]): readonly number[] {
    const all = this.#linesOfFunction(main);
    let lines = [main.site.line];
    const extendTo = (end: number, maxCount: number): void => {
      const more = all.filter((line) => Math.min(end, ...lines) <= line && line <= Math.max(end, ...lines));
      if (more.length <= maxCount) lines = more;
    };
    for (const line of related) if (line !== undefined) extendTo(line, MAX_LINES);
    const before = all.filter((line) => line < Math.min(...lines)).reverse();
    const after = all.filter((line) => line > Math.max(...lines));
    for (const side of [before, after])
      for (const line of side) {
        if (!this.#ranAt(line, main)) break;
        extendTo(line, USUAL_LINES);
      }
    return lines;
  }

  #deedOf({ at, read }: Origin): string {
    const { graph } = this.#run;
    const name = this.#words.nameOf(read.site);
    if (read.value === undefined && at.site.node.type === 'ObjectExpression')
      return 'made the object that lacks the field';
    if (graph.originsOf(read)[0] !== at || !isWriteOf(at, read, graph)) return `supplied ${name}`;
    return `${graph.writes.ofState.get(at)?.value === GONE ? 'changed' : 'wrote'} ${name}`;
  }

  /** One line. Its caption has the node and the time, if they are not those of `first`. */
  #second(at: Evaluation, first: Evaluation, deed: string): Quote {
    const { run, steps, isTimed } = this.#run;
    const step = at.call.run === run ? steps[at.call.step - 1] : undefined;
    const where = step === undefined || step.node === first.call.node ? '' : ` on node ${step.node}`;
    const when = step !== undefined && isTimed && step.step !== first.call.step ? ` at ${step.time} ms` : '';
    const lines = this.#lines([at], [at.site.line], 1);
    return { evaluations: [at], link: { ...this.#caption(at, `, which ${deed}${where}${when}`), lines } };
  }

  #caption(at: Evaluation, fact = ''): Pick<Link, 'text' | 'step'> {
    const { run, step } = at.call;
    return { text: `in ${this.#words.placeOf(at).fn}${fact}`, ...(run === this.#run.run && { step }) };
  }

  /** The line of the first expression gets `rank`. */
  #lines(
    shown: readonly [Evaluation, ...Evaluation[]],
    numbers: readonly number[],
    rank: number,
  ): Link['lines'] {
    const [{ site }] = shown;
    const texts = numbers.map((line) => this.#words.lineOf(site.path, line));
    const indent = Math.min(...texts.map((text) => text.search(/\S|$/)));
    const values = shown.flatMap((one) => this.#valuesOf(one));
    return numbers.map((line, i) => {
      const code = texts[i]?.slice(indent) ?? '';
      const own = new Set(values.filter((one) => one.line === line).map(({ text }) => text));
      return {
        path: site.path,
        line,
        code: code.length > MAX_CODE ? `${code.slice(0, MAX_CODE)} …` : code,
        values: [...own].slice(0, MAX_VALUES),
        rank: line === site.line ? rank : LOWEST_RANK,
      };
    });
  }

  #valuesOf(one: Evaluation): readonly { readonly line: number; readonly text: string }[] {
    // The picture shows the messages that a call sent.
    const isCall = one.site.node.type === 'CallExpression';
    const all = this.#words.valuesOf(one).filter(({ read }) => !isConstant(read, this.#run.graph));
    return all
      .filter(({ text }) => text.length <= MAX_OBJECT || (all.length === 1 && !isCall))
      .map(({ read, name, text }) => ({ line: read.site.line, text: `${name} = ${text}` }));
  }

  /** The numbers of the lines with code. */
  #linesOfFunction({ site }: Evaluation): readonly number[] {
    const { path, line, endLine } = this.#run.graph.sites.linesAround(site);
    return Array.from({ length: endLine - line + 1 }, (_, i) => line + i).filter(
      (one) => one === site.line || !/^\s*(\/\/.*|\/\*.*\*\/)?$/.test(this.#words.lineOf(path, one)),
    );
  }

  /** What a line evaluated in the call of `near`, in the same turn of a loop if possible. */
  #ranAt(line: number, near: Evaluation): Evaluation | undefined {
    const own = near.call.evaluations.filter(({ site }) => site.line === line);
    const sameTurn =
      line < near.site.line
        ? own.findLast(({ begin }) => begin < near.begin)
        : own.find(({ begin }) => begin > near.begin);
    return sameTurn ?? own.at(-1);
  }
}
