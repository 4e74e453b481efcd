import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { plainText } from '../../../plain-text.ts';
import { type CodeLine, type CodeMark, excerptsOf } from './excerpts.ts';
import { Prose } from './prose.tsx';

interface CodeViewProps {
  /** The text of the student's files, by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly marks: readonly CodeMark[];
  /** The absolute path of the files, for links to the editor. */
  readonly folder?: string | undefined;
}

/** The student's code around the marked lines, with a note below each line where something happens. */
export function CodeView({ files, marks, folder }: CodeViewProps): JSX.Element {
  const excerpts = useMemo(() => excerptsOf(files, marks), [files, marks]);
  return (
    <>
      {excerpts.map(({ path, parts }) => {
        const first = marks.find((mark) => mark.path === path)?.line ?? 1;
        return (
          <section key={path} class="code-file">
            <h2>
              {plainText(path)}
              {folder === undefined ? null : (
                <a href={`vscode://file/${encodeURI(`${folder}/${path}`.replace(/^\//, ''))}:${first}`}>
                  open in VS Code
                </a>
              )}
            </h2>
            <div class="code">
              {parts.map((lines) => (
                <pre key={lines[0]?.number}>
                  {lines.map((line) => (
                    <Line key={line.number} line={line} />
                  ))}
                </pre>
              ))}
            </div>
          </section>
        );
      })}
    </>
  );
}

function Line({
  line: { number, text, notes, isMarked, isWrong },
}: {
  readonly line: CodeLine;
}): JSX.Element {
  const names = isWrong ? 'wrong' : isMarked ? 'marked' : '';
  return (
    <>
      <span class={`line ${names}`}>
        <i>{number}</i>
        <Highlighted text={text} />
      </span>
      {notes.map((note) => (
        <span key={note} class={`note ${names}`}>
          <Prose text={note} />
        </span>
      ))}
    </>
  );
}

const TOKENS =
  /(?<comment>\/\/.*|\/\*.*?(?:\*\/|$)|^\s*\*.*)|(?<string>'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`(?:\\.|[^`\\])*`)|(?<keyword>\b(?:async|await|break|case|class|const|continue|default|else|export|extends|for|function|if|implements|import|in|instanceof|interface|let|new|null|of|private|public|readonly|return|static|switch|this|throw|true|false|type|typeof|undefined|while|yield)\b)/g;

/** A line of TypeScript in colors. Comments and strings across several lines are not recognized. */
export function Highlighted({ text }: { readonly text: string }): JSX.Element {
  const parts: (JSX.Element | string)[] = [];
  let end = 0;
  for (const { index, 0: token, groups = {} } of text.matchAll(TOKENS)) {
    const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
    parts.push(plainText(text.slice(end, index)), <span class={kind}>{plainText(token)}</span>);
    end = index + token.length;
  }
  return (
    <code>
      {parts}
      {plainText(text.slice(end))}
    </code>
  );
}
