/** Puts evaluations into the words of the student's source. */
import type { AnyNode } from 'acorn';
import type { CallPlace } from '../chain-records.ts';
import { brief, isCollection } from '../graph/brief.ts';
import type { Graph } from '../graph/graph.ts';
import type { Evaluation } from '../graph/recorder.ts';
import { lastName, nameOfRoutine, routineAround, withoutChain, withPrivateNames } from '../graph/syntax.ts';
import { partAt } from '../graph/writes.ts';
import type { Site } from '../sites.ts';

/** In characters. */
const MAX_NAME = 40;
const MAX_MEMBERS = 20;

export class Words {
  readonly #graph: Graph;
  readonly #sources: Readonly<Record<string, string>>;
  readonly #lines = new Map<string, readonly string[]>();

  constructor(graph: Graph, sources: Readonly<Record<string, string>>) {
    this.#graph = graph;
    this.#sources = sources;
  }

  /** Such as `this.votes.size`, `find(…)` or `….round`. */
  nameOf({ node, text, path }: Site): string {
    const isCall = withoutChain(node).type === 'CallExpression';
    const last = lastName(node);
    const short = isCall ? `${last ?? '…'}(…)` : last === undefined ? '…[…]' : `….${last}`;
    const hasFunction = text.includes(this.#graph.sites.counter);
    const isLong = text.length > MAX_NAME && node.type !== 'Identifier';
    return this.#asWritten(hasFunction || isLong ? short : text, path).replace(/\s+/g, ' ');
  }

  /** The bundler numbers names that occur twice, and turns `#count` into `$count`. */
  #asWritten(code: string, path: string): string {
    return code
      .replaceAll('void 0', 'undefined')
      .replace(/(?<![\w$])[a-z_$][\w$]*/gi, (word) =>
        this.#sources[path]?.includes(word)
          ? word
          : word.startsWith('$')
            ? withPrivateNames(word)
            : word.replace(/\d+$/, ''),
      );
  }

  placeOf({ site: { path, line, node, owner } }: Evaluation): CallPlace {
    return { path, line, fn: this.functionOf(node) ?? (owner ? 'constructor' : 'a function') };
  }

  /** The nearest function with a name. */
  functionOf(node: AnyNode): string | undefined {
    const { sites } = this.#graph;
    const routine = routineAround(node, sites);
    if (routine === undefined || !sites.functions.has(routine)) return undefined;
    const name = nameOfRoutine(routine, sites);
    return name === undefined
      ? this.functionOf(routine)
      : this.#asWritten(name, sites.placeOf(routine)?.path ?? '');
  }

  /** What an expression read. The size of a small collection is shown as the collection. */
  valuesOf(
    one: Evaluation,
    isWhole = false,
  ): readonly { readonly read: Evaluation; readonly name: string; readonly text: string }[] {
    const graph = this.#graph;
    // A callback shows its last turn.
    const reads = graph.readsOf(one, isWhole).flatMap((read) => {
      const callback = read.callees?.findLast(
        ({ routine }) => nameOfRoutine(routine, graph.sites) === undefined,
      );
      const result = callback && graph.resultOf(callback);
      if (callback === undefined) return read;
      return result ? graph.readsOf(result) : [];
    });
    const values = reads.map((read) => {
      const node = withoutChain(read.site.node);
      const holder = node.type === 'MemberExpression' ? partAt(read, node.object) : undefined;
      const isSmall =
        holder !== undefined && isCollection(holder.value) && textOf(holder).length <= MAX_MEMBERS;
      const shown = lastName(node) === 'size' && isSmall ? holder : read;
      return { read, name: this.nameOf(shown.site), text: textOf(shown) };
    });
    return values.filter(
      ({ read, name, text }, i) =>
        text !== '…' &&
        !/^((this\.)?env|Math|Object|JSON)$/.test(name) &&
        name !== text &&
        read.end < Number.POSITIVE_INFINITY &&
        values.findIndex((other) => other.name === name) === i,
    );
  }

  /** A line as the student wrote it. */
  lineOf(path: string, line: number): string {
    const lines = this.#lines.get(path) ?? this.#sources[path]?.split(/\r\n?|[\n\u2028\u2029]/) ?? [];
    this.#lines.set(path, lines);
    return (lines[line - 1] ?? '').replaceAll('\t', '  ').trimEnd();
  }
}

export function textOf({ text, value }: Evaluation): string {
  return text ?? brief(value);
}
