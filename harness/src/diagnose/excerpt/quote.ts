/**
 * Quotes the code of a focus, with the values that it read.
 *
 * A place has its main line, and the related lines that fit: the rest of its expression, its condition, and the code that it
 * skipped. Lines that ran next to them fill it up, and the line that called its function precedes them. An exception has one line for
 * each call.
 */
import type { Chain } from '../chain-records.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { withoutChain } from '../graph/syntax.ts';
import { GONE } from '../graph/writes.ts';
import type { Site } from '../sites.ts';
import { decisionsOf, encloses, isConstant, isEvent, skippedBy } from './conditions.ts';
import type { Focus } from './focus.ts';
import type { Origin } from './state-reads.ts';
import { isSize, isWriteOf, stackOf } from './trail.ts';
import type { Words } from './words.ts';

type Link = Chain[number];

/** One place of an excerpt. */
export interface Quote {
  readonly link: Link;
  /** For each line: what the debugger opens. */
  readonly evaluations: readonly (Evaluation | undefined)[];
  /** It is the last write of a wrong value. */
  readonly isWrite?: boolean;
  /** What that write took away. */
  readonly removed?: string | undefined;
}

/** The number of lines of a place, and the rank of its main line. */
interface Size {
  readonly usual: number;
  readonly max: number;
  readonly rank: number;
  /** The lines that called the place count toward its size, and come before its context. */
  readonly hasCallersFirst?: boolean;
}

const MAX_CALLS = 5;
/** An excerpt has at most 10 lines, with those that called its places. */
const FIRST: Size = { usual: 3, max: 4, rank: 0 };
const SECOND: Size = { usual: 2, max: 3, rank: 1 };
/** A removal is often in a helper that does as it is told, so its callers replace context, also that of the first place. */
const REMOVAL: Size = { usual: 2, max: 3, rank: 1, hasCallersFirst: true };
const BESIDE_REMOVAL: Size = { usual: 2, max: 3, rank: 0 };
const ONE_OF_THREE: Size = { usual: 1, max: 1, rank: 1 };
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

  /** The focus, the first of its `origins` that adds a line, and the line of the other side. Code that `isRight` is left out. */
  excerptOf(
    focus: Focus,
    origins: readonly Origin[],
    isRight: (one: Evaluation) => boolean,
  ): readonly Quote[] {
    const { at, kind, answer, contradicted, written } = focus;
    const fact = written?.isEarlier ? `; the wrong step did not change ${written.field}` : '';
    const firstPlace = (size: Size): readonly Quote[] => {
      const first = kind === 'thrown' ? this.#stack(focus) : this.#place(focus, size, fact);
      return isRight(at) ? [] : [{ ...first, isWrite: written !== undefined }];
    };
    const shown = firstPlace(FIRST);
    const further = (one: Evaluation, deed: string, size: Size, others = shown): readonly Quote[] => {
      // The call stands for what happened in a method that is right.
      const place = stackOf(one).find((call) => !isRight(call));
      if (place === undefined || others.some((quote) => isQuoted(place, quote))) return [];
      return [withoutLinesOf(others, this.#earlier(place, at, deed, size))];
    };
    if (answer) return [...shown, ...further(answer, 'answered', SECOND)];
    const otherLine = (size: Size): readonly Quote[] =>
      contradicted ? further(contradicted.at, `made the ${contradicted.type}`, size) : [];
    const other = otherLine(SECOND);
    const size = other.length > 0 ? ONE_OF_THREE : SECOND;
    for (const origin of origins) {
      if (other.some((quote) => isQuoted(origin.at, quote))) break;
      const { removed } = origin;
      const [write] = further(origin.at, this.#deedOf(origin), size);
      if (write === undefined) continue;
      if (removed === undefined) return [...shown, { ...write, isWrite: true }, ...otherLine(size)];
      const first = firstPlace(BESIDE_REMOVAL);
      const [removal = write] = further(origin.at, this.#deedOf(origin), REMOVAL, first);
      return [...first, { ...removal, isWrite: true, removed }];
    }
    return [...shown, ...other];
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

  #place(
    { at, kind, guard }: Pick<Focus, 'at' | 'guard'> & Partial<Pick<Focus, 'kind'>>,
    size = FIRST,
    fact = '',
  ): Quote {
    const { graph } = this.#run;
    const main = kind === 'action' ? (guard ?? at) : at;
    const [skipped] = kind === 'stop' ? skippedBy(at, graph) : [];
    const skippedLine = skipped && graph.sites.placeOf(skipped)?.line;
    const lastLine = graph.sites.placeOf(main.site.node, 'end')?.line;
    const callers = size.hasCallersFirst
      ? this.#twoCallersOf(main)
      : this.#callersOf(main, kind === 'sent' && guard === undefined);
    const room = size.hasCallersFirst ? Math.max(1, size.max - callers.length) : size.max;
    const numbers = this.#around(
      main,
      [lastLine, skippedLine, guard?.site.line, at.site.line, ...this.#localLinesOf(main)],
      { ...size, usual: Math.min(size.usual, room), max: room },
      kind === 'stop',
    );
    const evaluations = numbers.map((line) => (line === main.site.line ? main : this.#ranAt(line, main)));
    const lines = this.#lines(guard ? [main, guard] : [main], numbers, size.rank).map((one, i) =>
      one.line === skippedLine && !evaluations[i] ? { ...one, values: ['not reached'] } : one,
    );
    const before = callers.flatMap((one) =>
      this.#lines([one], [one.site.line], LOWEST_RANK).map((line) => ({
        ...line,
        fn: this.#words.placeOf(one).fn,
      })),
    );
    return {
      evaluations: [...callers, ...evaluations],
      link: {
        ...this.#caption(main, fact),
        ...(kind === 'stop' && { isStop: true }),
        lines: [...before, ...lines],
      },
    };
  }

  /**
   * Why a function ran: its call, or the condition right before that. A call that only hands on the step's message says nothing.
   * `needsCondition`: the function has none of its own, so the last one before the call is shown however far away it is.
   */
  #callersOf(one: Evaluation, needsCondition: boolean): readonly Evaluation[] {
    const call = stackOf(one).find(({ site }) => site.fn !== one.site.fn);
    if (call === undefined || one.site.fn === undefined) return [];
    // A callback already has the lines of the function around it.
    if (stackOf(call).some(({ site }) => site.fn === one.site.fn)) return [];
    const [guard] = decisionsOf(call, this.#run);
    if (guard?.value && encloses(guard, call) && call.site.line <= guard.site.line + 1) return [guard];
    const own = call.parts?.some((part) => isEvent(part, this.#run)) ? [] : [call];
    if (!needsCondition) return own;
    const [last] = stackOf(call).flatMap((outer) => decisionsOf(outer, this.#run));
    return last === undefined ? own : [last, ...own.filter(({ site }) => site.line !== last.site.line)];
  }

  /** The outer one first. */
  #twoCallersOf(one: Evaluation): readonly Evaluation[] {
    return this.#callersOf(one, false).flatMap((caller) => [...this.#callersOf(caller, false), caller]);
  }

  /** The lines of its own call that gave an expression its variables. */
  #localLinesOf(one: Evaluation): readonly number[] {
    const { graph } = this.#run;
    const origins = graph.readsOf(one).flatMap((read) => graph.originsOf(read).slice(0, 1));
    return origins.flatMap(({ call, site }) => (call === one.call ? site.line : []));
  }

  /** The numbers of consecutive lines. */
  #around(
    main: Evaluation,
    related: readonly (number | undefined)[],
    { usual, max }: Size,
    isStop: boolean,
  ): readonly number[] {
    const all = this.#linesOfFunction(main);
    let lines = [main.site.line];
    const extendTo = (end: number, maxCount: number): void => {
      const more = all.filter((line) => Math.min(end, ...lines) <= line && line <= Math.max(end, ...lines));
      if (more.length <= maxCount) lines = more;
    };
    for (const line of related) if (line !== undefined) extendTo(line, max);
    const before = all.filter((line) => line < Math.min(...lines)).reverse();
    const after = all.filter((line) => line > Math.max(...lines));
    // The branch that a stop took shows what it did instead.
    for (const side of isStop ? [after, before] : [before, after])
      for (const line of side) {
        if (!this.#ranAt(line, main)) break;
        extendTo(line, usual);
      }
    return lines;
  }

  #deedOf({ at, read, isLost, removed }: Origin): string {
    if (removed !== undefined) return `removed ${removed}`;
    const { graph } = this.#run;
    const write = graph.writes.ofState.get(at);
    const isLookup = isSize(read) || withoutChain(read.site.node).type === 'CallExpression';
    const collection = [read, ...(isLookup ? (read.parts ?? []) : [])].find(
      ({ value }) => write !== undefined && value === write.holder,
    );
    const name = this.#words.nameOf((collection ?? read).site);
    if (read.value === undefined && at.site.node.type === 'ObjectExpression')
      return 'made the object that lacks the field';
    if (isLost)
      return `${write === undefined ? 'stored' : collection ? 'changed' : 'wrote'} ${name} before the crash`;
    if (collection !== undefined) return `changed ${name}`;
    if (graph.originsOf(read)[0] !== at || !isWriteOf(at, read, graph)) return `supplied ${name}`;
    return `${write?.value === GONE ? 'deleted' : 'wrote'} ${name}`;
  }

  /** A further place. Its caption has the node and the time, if they are not those of `first`. */
  #earlier(at: Evaluation, first: Evaluation, deed: string, size: Size): Quote {
    const { run, steps, isTimed } = this.#run;
    const step = at.call.run === run ? steps[at.call.step - 1] : undefined;
    const where = step === undefined || step.node === first.call.node ? '' : ` on node ${step.node}`;
    const when = step !== undefined && isTimed && step.step !== first.call.step ? ` at ${step.time} ms` : '';
    const [guard] = decisionsOf(at, this.#run);
    return this.#place({ at, guard }, size, `, which ${deed}${where}${when}`);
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
    const hasNoResult = isCall && one.value === undefined && one.site.parent.type !== 'IfStatement';
    const all = this.#words
      .valuesOf(one)
      .filter(
        ({ read }) => !isConstant(read, this.#run.graph) && !(hasNoResult && read === one && one.callees),
      );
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

function hasLine({ link }: Quote, place: Pick<Site, 'path' | 'line'>): boolean {
  return link.lines.some(({ path, line }) => path === place.path && line === place.line);
}

/** Whether a place already shows an expression: in its own step, or as its main line. */
function isQuoted({ site, call }: Evaluation, { link }: Quote): boolean {
  const line = link.lines.find(({ path, line }) => path === site.path && line === site.line);
  return line !== undefined && (link.step === call.step || line.rank < LOWEST_RANK);
}

/** Its main line stays. */
function withoutLinesOf(others: readonly Quote[], { link, evaluations }: Quote): Quote {
  const isNew = link.lines.map(
    (line) => line.rank < LOWEST_RANK || !others.some((other) => hasLine(other, line)),
  );
  return {
    link: { ...link, lines: link.lines.filter((_, i) => isNew[i]) },
    evaluations: evaluations.filter((_, i) => isNew[i]),
  };
}
