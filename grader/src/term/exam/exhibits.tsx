import { DiagramFigure } from '../../feedback/viewer/diagram/index.ts';
import { plainText } from '../../plain-text.ts';
import type { Question, ShownRun, Snippet } from './question.ts';
import { shorten } from './trace-text.ts';

/** All heights are in lines of code. */
const PAGE_HEIGHT = 74;
const HEADING_HEIGHT = 5;
const MIN_RUN_HEIGHT = 36;
/** The heading, the setting and the names of the nodes. */
const RUN_HEADING_HEIGHT = 9;
/** A step in a diagram that is small, but can be read. */
const STEP_HEIGHT = 2.5;

/** Characters that fit on a line. */
const MAX_COLUMNS = 105;
/** Longer lines are cut. Few are, but some files are generated. */
const MAX_LINE_LENGTH = 2 * MAX_COLUMNS;

interface ExhibitProps {
  readonly number: number;
  readonly question: Question;
  /** Steps in a diagram that fits on the page. */
  readonly maxSteps: number;
}

/** Distributes the code and the runs of questions over two pages, code first. */
export function exhibitSheets(questions: readonly Question[]): readonly (readonly ExhibitProps[])[] {
  const numbered = questions.map((question, i) => ({ number: i + 1, question }));
  const all = [
    ...numbered.filter(({ question }) => question.snippet !== undefined),
    ...numbered.filter(({ question }) => question.run !== undefined),
  ];
  let height = 0;
  const first = all.filter(({ question }) => {
    if (height + heightOf(question) > PAGE_HEIGHT) return false;
    height += heightOf(question);
    return true;
  });
  const second = all.filter((one) => !first.includes(one));
  return [first, second]
    .filter(({ length }) => length > 0)
    .map((sheet) => {
      const runs = sheet.filter(({ question }) => question.run !== undefined);
      const code = sheet.filter((one) => !runs.includes(one));
      const left = PAGE_HEIGHT - code.reduce((sum, { question }) => sum + heightOf(question), 0);
      return sheet.map((one) => {
        const listed = (one.question.underWay?.length ?? 0) / 2;
        const forSteps = left / runs.length - RUN_HEADING_HEIGHT - listed;
        return { ...one, maxSteps: Math.max(1, Math.floor(forSteps / STEP_HEIGHT)) };
      });
    });
}

/** Diagrams shrink and grow with the space on the page. */
function heightOf({ snippet }: Question): number {
  return snippet === undefined ? MIN_RUN_HEIGHT : HEADING_HEIGHT + countRows(snippet);
}

/** The lines of an excerpt on paper, where long ones are wrapped. */
function countRows(snippet: Snippet): number {
  return linesOf(snippet).reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / MAX_COLUMNS)), 0);
}

function linesOf({ text }: Snippet): string[] {
  return text.split('\n').map((line) => shorten(line, MAX_LINE_LENGTH));
}

/** The code or the run that a question is about, to show to the student. */
export function Exhibit({ number, question: { question, snippet, run, underWay }, maxSteps }: ExhibitProps) {
  return (
    <div id={`question-${number}`} class={run === undefined ? undefined : 'run'}>
      <h3>
        {number}. {plainText(question)}
      </h3>
      {snippet === undefined ? null : <Code snippet={snippet} />}
      {run === undefined ? null : <Run run={run} maxSteps={maxSteps} />}
      {underWay === undefined ? null : (
        <>
          <p>Messages in flight, with sender, receiver and arrival, and pending timers:</p>
          <ul class="pending">
            {underWay.map((line) => (
              <li>{plainText(line)}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function Code({ snippet }: { readonly snippet: Snippet }) {
  const { path, line, endLine, marked, isCut } = snippet;
  const width = String(endLine).length;
  return (
    <>
      <p class="soft">
        {plainText(path)}, lines {line} to {endLine}
        {isCut ? '; the function continues' : ''}
      </p>
      <pre>
        {linesOf(snippet).map((code, i) => {
          const numbered = (
            <>
              <i>{String(line + i).padStart(width)}</i> {plainText(code)}
              {'\n'}
            </>
          );
          return line + i === marked ? <mark>{numbered}</mark> : numbered;
        })}
      </pre>
    </>
  );
}

function Run({
  run: { setting, trace, until },
  maxSteps,
}: {
  readonly run: ShownRun;
  readonly maxSteps: number;
}) {
  const steps = until === undefined ? trace.steps : stepsUntil(trace, until);
  return (
    <>
      <p>{setting}</p>
      <DiagramFigure picture={{ trace: { ...trace, steps } }} maxSteps={maxSteps} />
    </>
  );
}

/** Hides later events: a message to a node that will be down looks like any other. */
function stepsUntil({ steps }: ShownRun['trace'], until: number): ShownRun['trace']['steps'] {
  return steps
    .filter(({ step }) => step <= until)
    .map((step) => ({
      ...step,
      effects: step.effects.map((effect) =>
        effect.type === 'send' && effect.fate === 'down' ? { ...effect, fate: 'sent' as const } : effect,
      ),
    }));
}
