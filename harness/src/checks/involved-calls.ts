/**
 * A check often tries one object after another. Its failure involves the object that it used last, and those that it used together with
 * that one: in the same call, in turns, or by making them in a row.
 */

/** The lines of a log that a report shows, and the names of their objects. */
export interface Involved {
  readonly lines: readonly string[];
  readonly names: ReadonlySet<string>;
}

/** A line of the check, and the indented lines of what happened in that call. */
interface Statement {
  readonly lines: string[];
  readonly names: string[];
  /** Constructors in a row have the same one. */
  readonly position: number;
}

/** `lines` are the code of a `CallLog`, and `variables` its objects and promises. Reading a field has no line, hence `lastRead`. */
export function involvedCalls(
  lines: readonly string[],
  variables: ReadonlySet<string>,
  lastRead: string | undefined,
): Involved {
  const statements = statementsOf(lines, variables);
  const last = statements.at(-1)?.names ?? [];
  // A plain function may have got its arguments from any object.
  if (last.length === 0) return { lines, names: variables };
  const positions = new Map<string, number[]>([...variables].map((name) => [name, []]));
  for (const { names, position } of statements) for (const name of names) positions.get(name)?.push(position);
  const involved = new Set(last.concat(lastRead ?? []));
  for (const name of involved) {
    for (const [other, own] of positions) {
      // An object that was only made has no part in it.
      if (own.length < 2) continue;
      const [first = 0, end = 0] = [own[0], own.at(-1)];
      if (positions.get(name)?.some((at) => first <= at && at <= end)) involved.add(other);
    }
  }
  let isShown = true;
  const shown = statements.filter(({ names }) => {
    // A note goes with the call before it.
    if (names.length > 0) isShown = names.some((name) => involved.has(name));
    return isShown;
  });
  return { lines: shown.flatMap((one) => one.lines), names: involved };
}

function statementsOf(lines: readonly string[], variables: ReadonlySet<string>): readonly Statement[] {
  const statements: Statement[] = [];
  for (const line of lines) {
    const previous = statements.at(-1);
    const names = line.split(/[^\p{ID_Continue}$]+/u).filter((word) => variables.has(word));
    if (previous !== undefined && line.startsWith(' ')) {
      previous.lines.push(line);
      previous.names.push(...names);
    } else {
      const isInRow = [line, previous?.lines[0]].every((one) => one?.startsWith('const '));
      statements.push({ lines: [line], names, position: (previous?.position ?? 0) + (isInRow ? 0 : 1) });
    }
  }
  return statements;
}
