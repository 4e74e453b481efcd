const SPACE = /[ \t\r\n]*/y;
// The loop in this pattern is unrolled, so that a string without its closing quote takes linear time.
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in strings.
const STRING = /"[^"\\\0-\x1f]*(?:\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})[^"\\\0-\x1f]*)*"/y;
const SCALAR = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const OPENING = /[{[]/y;
const CLOSING = { '{': /\}/y, '[': /\]/y } as const;
const COLON = /:/y;
const COMMA = /,/y;

interface JsonLines {
  /** The 1-based line of each value, by its path, such as `labs.2.deadline`. */
  readonly lines: ReadonlyMap<string, number>;
  /** The line with a syntax error. Undefined for valid JSON. */
  readonly invalidLine: number | undefined;
}

/** Finds the lines of the values in a JSON text. `JSON.parse` doesn't report them. */
export function jsonLines(text: string, isWanted: (path: string) => boolean = () => true): JsonLines {
  const lines = new Map<string, number>();
  let at = 0;
  let line = 1;
  const take = (token: RegExp): string | undefined => {
    token.lastIndex = at;
    const found = token.exec(text)?.[0];
    at += found?.length ?? 0;
    return found;
  };
  const takeAfterSpace = (token: RegExp): string | undefined => {
    line += (take(SPACE) ?? '').split('\n').length - 1;
    return take(token);
  };
  /** Reads `"key": value`, and returns whether it is valid. The value gets the line of its key. */
  const readField = (parent: string): boolean => {
    const key = takeAfterSpace(STRING);
    if (key === undefined) return false;
    const keyLine = line;
    const path = childOf(parent, JSON.parse(key) as string);
    if (takeAfterSpace(COLON) === undefined || !readValue(path)) return false;
    if (isWanted(path)) lines.set(path, keyLine);
    return true;
  };
  /** Reads a value, and returns whether it is valid. */
  const readValue = (path: string): boolean => {
    const open = takeAfterSpace(OPENING);
    if (isWanted(path)) lines.set(path, line);
    if (open === undefined) return (take(STRING) ?? take(SCALAR)) !== undefined;
    const closing = CLOSING[open as keyof typeof CLOSING];
    if (takeAfterSpace(closing) !== undefined) return true;
    for (let index = 0; ; index++) {
      const isValid = open === '{' ? readField(path) : readValue(childOf(path, String(index)));
      if (!isValid) return false;
      if (takeAfterSpace(closing) !== undefined) return true;
      if (take(COMMA) === undefined) return false;
    }
  };
  const isValid = readValue('') && takeAfterSpace(/$/y) !== undefined;
  return { lines, invalidLine: isValid ? undefined : line };
}

function childOf(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`;
}
