import { type Ts, ts } from '../source/typescript.ts';

interface SyntaxProblem {
  readonly start: number;
  readonly message: string;
}

/** A line with code, without comments and the contents of literals. */
interface Line {
  readonly number: number;
  readonly start: number;
  readonly indent: number;
  readonly code: string;
}

/** Longer lines are generated, and the patterns below would take too long. */
const MAX_LINE_LENGTH = 300;

const CURLY_QUOTE = /[“”„‘’‚]/;
const CURLY_ADVICE =
  'This line has a curly quote, as in text from a PDF or a chat. Use only straight quotes in code: `\'` or `"`.';

const FOREIGN_SYNTAX: readonly (readonly [RegExp, string])[] = [
  [/(^|\s)#\s/, 'A comment starts with `//`.'],
  [/\belif\b/, 'Write `else if` instead of `elif`.'],
  [/\sis (not )?(None|null|undefined)\b/, 'Write `=== undefined` or `!== undefined` instead of `is`.'],
  [/\snot in\s/, 'Write `!set.has(x)` or `!array.includes(x)` instead of `not in`.'],
  [/\s(and|or)\s+[^\s=]|\bnot\s+\w/, 'Write `&&`, `||` and `!` instead of `and`, `or` and `not`.'],
  [
    /^def\s/,
    'There is no `def`. Write `name(parameter: Type): Result { … }`, with `function` before it outside a class.',
  ],
  [/^for\s*\([\w<> ]+:[^;=]*$|^for\s+[\w, ]+\sin\s/, 'Write this loop as `for (const x of items) { … }`.'],
  [/\[.+\sfor\s.+\sin\s/, 'There are no list comprehensions. Write `items.filter((x) => …).map((x) => …)`.'],
  [/^(if|while)\s+[^\s(]/, 'A condition needs parentheses: `if (condition) { … }`.'],
  [/\w\[[\w.-]*:[\w.-]*\]/, 'For a part of an array, write `array.slice(start, end)`.'],
  [/[\w)]\s*->|\blambda\s/, 'Write a function as `(x) => …`, and the type of a result after a colon.'],
  [/^try\s*:|^(\} )?except\b/, 'Write `try { … } catch (error) { … }`.'],
  [/^(else|(if|while|for)\s*\(.*\))\s*:$/, 'A block needs braces instead of a colon: `{ … }`.'],
  [/[\w)\]] if [^{;]+ else /, 'Write `condition ? a : b` instead of `a if condition else b`.'],
  [/\bf__/, 'There are no f-strings. Put the text in backticks, and a `$` before each `{value}`.'],
  [
    /^from \S+ import\s|^import \w+;?$/,
    "Write `import { name } from '…'`. `Math` and `JSON` need no import.",
  ],
  [/^del\s/, 'Write `map.delete(key)` or `array.splice(index, 1)` instead of `del`.'],
  [/^raise\s/, 'Write `throw new Error(…)` instead of `raise`.'],
  [
    /(^|\()((private|public|final|static) )*(int|long|double|number|string|boolean|void|[A-Z]\w*(<.*>)?)(\[\])? \w+\s*[=;(,)]/,
    'The type comes after the name: `let count: number = 0`, or `name(id: number): void` for a method.',
  ],
];

/** The mistake behind the parser's first error, at `offset`, if the indentation or a habit from another language shows it. */
export function findSyntaxCause(tree: Ts.SourceFile, offset: number): SyntaxProblem | undefined {
  const lines = codeLines(tree);
  const code = lines.findLast(({ start }) => start <= offset)?.code.slice(0, MAX_LINE_LENGTH) ?? '';
  if (CURLY_QUOTE.test(code) || endsWithCurlyQuote(tree, offset))
    return { start: offset, message: CURLY_ADVICE };
  const foreign = FOREIGN_SYNTAX.find(([pattern]) => pattern.test(code));
  if (foreign !== undefined) return { start: offset, message: foreign[1] };
  const brace = unmatchedBrace(lines);
  return brace !== undefined && brace.start <= offset ? brace : undefined;
}

/** Whether a string is still open at `offset`, because a curly quote was meant to close it. */
function endsWithCurlyQuote(node: Ts.Node, offset: number): boolean {
  if (ts.isStringLiteral(node)) return node.isUnterminated === true && CURLY_QUOTE.test(node.text);
  const isAround = (child: Ts.Node): boolean => child.pos <= offset && offset <= child.end;
  return ts.forEachChild(node, (child) => isAround(child) && endsWithCurlyQuote(child, offset)) === true;
}

function codeLines(tree: Ts.SourceFile): Line[] {
  const characters = tree.text.split('');
  const visit = (node: Ts.Node): void => {
    if (ts.isLiteralExpression(node) || ts.isTemplateExpression(node))
      characters.fill('_', node.getStart(), node.end);
    else ts.forEachChild(node, visit);
  };
  visit(tree);
  const text = characters
    .join('')
    .replace(/\/\/.*|\/\*[\s\S]*?(\*\/|$)/g, (comment) => comment.replace(/./g, ' '));
  return [...text.matchAll(/\S.*/g)].map(({ 0: code, index: start }) => {
    const { line, character } = ts.getLineAndCharacterOfPosition(tree, start);
    return { number: line + 1, start, indent: character, code: code.trimEnd() };
  });
}

function unmatchedBrace(lines: readonly Line[]): SyntaxProblem | undefined {
  const surplus = lines.reduce((sum, { code }) => sum + code.split('{').length - code.split('}').length, 0);
  const open: { bracket: string; line: Line; indent: number }[] = [];
  for (const [i, line] of lines.entries()) {
    const block = open.at(-1);
    const closes = line.code.startsWith('}');
    if (surplus > 0 && block?.bracket === '{') {
      const mayAlign = closes || /^(case|default)\b/.test(line.code);
      if (line.indent < block.indent + (mayAlign ? 0 : 1))
        return missingAfter(lines[i - 1] ?? line, block.line);
    }
    if (surplus < 0 && closes && line.indent > (block?.indent ?? -1)) {
      const head = lines.slice(0, i).findLast(({ indent }) => indent <= line.indent);
      return head?.indent === line.indent && !/[;{}]$/.test(head.code)
        ? {
            start: endOf(head),
            message: `A \`{\` is missing: the \`}\` in line ${line.number} closes nothing. Add it here.`,
          }
        : { start: line.start, message: 'By its indentation, this `}` closes nothing. Remove it.' };
    }
    // After a condition of several lines, the block is indented relative to the first of them.
    let { indent } = line;
    for (const [bracket] of line.code.matchAll(/[(){}]/g)) {
      if ('({'.includes(bracket)) open.push({ bracket, line, indent });
      else indent = Math.min(indent, open.pop()?.indent ?? indent);
    }
  }
  const [block, last] = [open.at(-1), lines.at(-1)];
  return surplus > 0 && block && last ? missingAfter(last, block.line) : undefined;
}

function missingAfter(line: Line, opening: Line): SyntaxProblem {
  return {
    start: endOf(line),
    message: `A \`}\` is missing: by the indentation, the block from line ${opening.number} ends here. Add it after this line.`,
  };
}

function endOf({ start, code }: Line): number {
  return start + code.length - 1;
}
