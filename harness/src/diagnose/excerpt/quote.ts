/** Quotes a few consecutive lines around an expression, with the values that decided. */
import type { AnyNode } from 'acorn';
import type { Chain } from '../chain-records.ts';
import type { RecordedRun } from '../graph/record.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { GONE } from '../graph/writes.ts';
import { isConstant, skippedBy } from './conditions.ts';
import type { Focus } from './focus.ts';
import type { Origin } from './origin.ts';
import { isWriteOf } from './trail.ts';
import type { Words } from './words.ts';

/** One place of an excerpt. */
export interface Quote {
  readonly link: Chain[number];
  /** For each line: what the debugger opens. */
  readonly evaluations: readonly (Evaluation | undefined)[];
}

/** Lines that only give context fill the first place up to so many. */
const USUAL_LINES = { alone: 3, withSecond: 2 };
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

  /** The deciding line, the condition or the skipped code that belongs to it, and lines around them. */
  first({ at, kind, guard }: Focus, room: keyof typeof USUAL_LINES): Quote {
    const { graph } = this.#run;
    const all = this.#linesOfFunction(at);
    const between = (...lines: number[]): number[] =>
      all.filter((line) => Math.min(...lines) <= line && line <= Math.max(...lines));
    const isNear = guard !== undefined && between(guard.site.line, at.site.line).length <= MAX_LINES;
    const main = kind === 'action' ? (guard ?? at) : at;
    const [skipped] = kind === 'stop' ? skippedBy(at, graph) : [];
    const unreached = skipped && graph.sites.placeOf(skipped)?.line;
    const related = [
      this.#lastLineOf(main.site.node),
      unreached,
      ...(isNear ? [guard.site.line, at.site.line] : []),
    ];
    let lines = [main.site.line];
    for (const line of related)
      if (line !== undefined && between(line, ...lines).length <= MAX_LINES) lines = between(line, ...lines);
    const before = all.filter((line) => line < Math.min(...lines)).reverse();
    const after = all.filter((line) => line > Math.max(...lines));
    // What a condition decides comes after it.
    const context = (main === guard && !isNear ? [after, before] : [before, after]).flatMap((side) => {
      const end = side.findIndex((line) => !this.#ranAt(line, at));
      return end < 0 ? side : side.slice(0, end);
    });
    lines = between(...lines, ...context.slice(0, Math.max(0, USUAL_LINES[room] - lines.length)));
    const { link, evaluations } = this.#quote(
      isNear && guard !== main ? [main, guard] : [main],
      lines,
      0,
      '',
    );
    const isUnreached = (line: number): boolean => line === unreached && !this.#ranAt(line, at);
    return {
      evaluations,
      link: {
        ...link,
        ...(kind === 'stop' && { isStop: true as const }),
        lines: link.lines.map((one) => (isUnreached(one.line) ? { ...one, values: ['not reached'] } : one)),
      },
    };
  }

  second({ at, read, kind }: Origin): Quote {
    const { graph, steps, isTimed } = this.#run;
    const step = at.call.run === this.#run.run ? steps[at.call.step - 1] : undefined;
    const where = step === undefined || step.node === read.call.node ? '' : ` on node ${step.node}`;
    const when = step !== undefined && isTimed && step.step !== read.call.step ? ` at ${step.time} ms` : '';
    const name = this.#words.nameOf(read.site);
    const isWrite = graph.originsOf(read)[0] === at && isWriteOf(at, read, graph);
    const isRemoval = kind === 'removal' || (isWrite && graph.writes.ofState.get(at)?.value === GONE);
    const verb = isRemoval ? 'changed' : isWrite ? 'wrote' : 'supplied';
    const quote = (fact: string): Quote => this.#quote([at], [at.site.line], 1, `, ${fact}`);
    if (kind === 'lost-put') return quote(`whose put${where}${when} was lost in the crash`);
    if (kind === 'answer') return quote(`which answered${where}${when}`);
    if (kind === 'unstored') return quote(`whose write${when} had no put after it`);
    return quote(`which ${verb} ${name}${where}${when}`);
  }

  #quote(
    deciding: readonly [Evaluation, ...Evaluation[]],
    numbers: readonly number[],
    rank: number,
    fact: string,
  ): Quote {
    const [main] = deciding;
    const { site, call } = main;
    const texts = numbers.map((line) => this.#words.lineOf(site.path, line));
    const indent = Math.min(...texts.map((text) => text.search(/\S|$/)));
    const values = deciding.flatMap((one) => this.#valuesOf(one));
    const lines = numbers.map((line, i) => {
      const code = texts[i]?.slice(indent) ?? '';
      return {
        path: site.path,
        line,
        code: code.length > MAX_CODE ? `${code.slice(0, MAX_CODE)} …` : code,
        values: [...new Set(values.flatMap((one) => (one.line === line ? one.text : [])))].slice(
          0,
          MAX_VALUES,
        ),
        rank: line === site.line ? rank : LOWEST_RANK,
      };
    });
    const name = this.#words.functionOf(site.node) ?? (site.owner ? 'constructor' : 'a function');
    return {
      link: { text: `in ${name}${fact}`, ...(call.run === this.#run.run && { step: call.step }), lines },
      evaluations: numbers.map((line) => (line === site.line ? main : this.#ranAt(line, main))),
    };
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

  #lastLineOf(node: AnyNode): number | undefined {
    return this.#run.graph.sites.placeOf(node, 'end')?.line;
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
