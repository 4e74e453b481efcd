import { formatTrace, type Trace } from 'harness/trace';
import type { JSX } from 'preact';
import { CodeView } from '../../feedback/viewer/code/code-view.tsx';
import { type Excerpt, linesOf } from '../../feedback/viewer/code/excerpts.ts';
import { DiagramFigure } from '../../feedback/viewer/diagram/index.ts';
import { plainText } from '../../plain-text.ts';
import type { Asked, Snippet } from './question.ts';

/** Few lines are longer, but some files are generated. */
const MAX_LINE_LENGTH = 210;

/** The code, the state or the run that a question is about, on paper. */
export function Exhibit({
  number,
  asked: { question, given, snippet, trace },
}: {
  readonly number: number;
  readonly asked: Asked;
}): JSX.Element {
  return (
    <div id={`question-${number}`} class="exhibit">
      <h3>
        {number}. {plainText(question)}
      </h3>
      <Given lines={given} />
      {trace && <Run trace={trace} />}
      <Given lines={trace && formatTrace(trace)} />
      {snippet && <CodeView excerpts={[excerptOf(snippet)]} />}
    </div>
  );
}

export function Given({ lines }: { readonly lines: Asked['given'] }): JSX.Element | null {
  return lines === undefined ? null : <pre>{plainText(lines.join('\n'))}</pre>;
}

export function Run({ trace }: { readonly trace: Trace }): JSX.Element {
  return <DiagramFigure picture={{ trace }} isNumbered />;
}

function excerptOf({ path, line, endLine, marked, text }: Snippet): Excerpt {
  const lines = linesOf(text, marked, line).map((one) => ({
    ...one,
    text: one.text.slice(0, MAX_LINE_LENGTH),
  }));
  return { path, title: `${path}, lines ${line} to ${endLine}`, parts: [lines] };
}
