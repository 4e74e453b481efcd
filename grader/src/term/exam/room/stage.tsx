/** What the student sees. The examiner's page has the same in its middle column. */
import type { SourceFile } from 'harness/runtime';
import type { JSX } from 'preact';
import { render } from 'preact-render-to-string';
import type { Asked } from '../../../feedback/questions/question.ts';
import { CodeView } from '../../../feedback/viewer/code/code-view.tsx';
import { type CodeLine, linesOf } from '../../../feedback/viewer/code/excerpts.ts';
import { label, plainText } from '../../../plain-text.ts';
import { AskedView } from '../question-view.tsx';
import type { Answer } from '../saved-drafts.ts';
import { renderRoom } from './page.tsx';
import { isRepairable } from './repair.ts';

type File = SourceFile & { readonly authors?: readonly string[] };

/** All that the student's window gets. */
export interface Shown {
  readonly asked: Pick<Asked, 'question'> & Partial<Asked>;
  /** With the planted bug, if the question has one. */
  readonly files: readonly File[];
  readonly repair?: Answer['repair'];
}

const MAX_RESULT = 220;

export function Stage(): JSX.Element {
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long picture scrolls, also by keyboard */}
      <div id="asked" tabIndex={0} />
      <div id="code" />
      <div id="repair" />
      <div id="result" />
    </>
  );
}

/** The HTML of the elements of `Stage`. Only the examiner gets the authors. */
export function stageParts(shown: Shown | undefined, isExaminer: boolean): Readonly<Record<string, string>> {
  const { asked, repair } = shown ?? {};
  const files = shown?.files.map((file) => (isExaminer ? file : { path: file.path, text: file.text })) ?? [];
  const color = repair?.isRight === undefined ? undefined : repair.isRight ? 'ok' : 'bad';
  return {
    asked: render(<AskedView asked={asked ?? { question: 'Please wait for a question.' }} />),
    code: files.length === 0 ? '' : render(<Files files={files} marked={asked?.marked} />),
    repair: isRepairable(asked?.kind)
      ? render(
          <form class="repair">
            <input
              name="text"
              aria-label="Your repair"
              placeholder="Click a line, and repair it here"
              maxLength={2000}
              autocomplete="off"
              spellcheck={false}
            />
            <button type="submit" class="primary">
              Run
            </button>
          </form>,
        )
      : '',
    result: render(
      <output name="result" class={color} title={repair && plainText(repair.line)}>
        {label(repair?.verdict ?? '', MAX_RESULT)}
      </output>,
    ),
  };
}

export function studentWindow(): string {
  return renderRoom(
    'Oral exam',
    <main class="stage alone" data-role="student">
      <h1 class="soft">Oral exam</h1>
      <Stage />
    </main>,
    'The connection to the examiner is lost. They will open a new window.',
  );
}

function Files({
  files,
  marked,
}: {
  readonly files: readonly File[];
  readonly marked: Asked['marked'];
}): JSX.Element {
  return (
    <>
      <div class="tabs">
        {files.map(({ path }) => (
          <button type="button" data-tab={path}>
            {plainText(path)}
          </button>
        ))}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the code */}
      <div class="files" tabIndex={0}>
        {files.map((file) => (
          <div data-file={file.path} hidden>
            <CodeView excerpts={[{ path: file.path, parts: [linesIn(file, marked)] }]} />
          </div>
        ))}
      </div>
    </>
  );
}

/** An author is named at the first of their lines. */
function linesIn({ path, text, authors = [] }: File, marked: Asked['marked']): CodeLine[] {
  return linesOf(text.trimEnd(), undefined).map((line, i) => ({
    ...line,
    ...(path === marked?.path &&
      marked.line <= line.number &&
      line.number <= marked.endLine && { style: 'chosen' }),
    ...(authors.length > 0 && { author: authors[i] === authors[i - 1] ? '' : authors[i] || 'unknown' }),
  }));
}
