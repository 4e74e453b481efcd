import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import { plainText } from '../../../plain-text.ts';
import type { CodeLine, Excerpt } from './excerpts.ts';
import { LineLink, OpenLine } from './line-link.tsx';
import { Prose } from './prose.tsx';

export interface StudentFiles {
  /** The text of the student's files, by path. */
  readonly files?: Readonly<Record<string, string>> | undefined;
  /** The address of the files' folder, for links to the editor. */
  readonly editorUrl?: string | undefined;
}

type CodeViewProps = Pick<StudentFiles, 'editorUrl'> & { readonly excerpts: readonly Excerpt[] };

/** The student's code, with a note below each line where something happens. The page must include code.css. */
export function CodeView({ excerpts, editorUrl }: CodeViewProps): JSX.Element {
  return (
    <>
      {excerpts.map(({ path, title = path, line = 1, parts }) => (
        <div key={path} class="code-file">
          <p class="code-title">
            {plainText(title)}
            <EditorLink editorUrl={editorUrl} path={path} line={line} />
          </p>
          <div class="code">
            {parts.map((lines) => (
              <pre key={lines[0]?.number}>
                {lines.map((one) => (
                  <Line key={one.number} path={path} line={one} />
                ))}
              </pre>
            ))}
          </div>
        </div>
      ))}
    </>
  );
}

interface EditorLinkProps extends Pick<StudentFiles, 'editorUrl'> {
  readonly path: string;
  readonly line: number;
}

export function EditorLink({ editorUrl, path, line }: EditorLinkProps): JSX.Element | null {
  if (useContext(OpenLine)) return <LineLink {...{ path, line }}>{`go to line ${line}`}</LineLink>;
  return editorUrl === undefined ? null : (
    <a href={`${editorUrl}/${encodeURI(path)}:${line}`}>open in VS Code</a>
  );
}

function Line({ path, line }: { readonly path: string; readonly line: CodeLine }): JSX.Element {
  const { number, text, notes = [], style = '', author } = line;
  return (
    <>
      <span class={`line ${style}`} data-at={`${number} ${path}`}>
        <i>{number}</i>
        {author === undefined ? null : <b>{plainText(author)}</b>}
        <Highlighted text={text} />
      </span>
      {notes.map((note) => (
        <span key={note} class={`note ${style}`}>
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
