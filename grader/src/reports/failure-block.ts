/** How the terminal shows one failure: what went wrong, the student's code, and the steps that led there. */
import {
  formatMessage,
  formatStepWithEffects,
  type JsonValue,
  type Trace,
  type TraceStep,
} from 'harness/trace';
import { codeFrame } from '../judging/code-frame.ts';
import { formatFailure, harmOf, placeOf, placesOf } from '../judging/failure-text.ts';
import type { CheckFailure } from '../judging/schema.ts';
import { labelled, type Paper, paragraph, truncated } from '../paper.ts';
import { counted, formatNumber, plainText } from '../plain-text.ts';

export interface FailureOptions {
  readonly paper: Paper;
  /** Returns a path that students can open, for a path in the submission. */
  readonly pathOf: (path: string) => string;
  /** Returns the text of a student's file, if its code should be shown. */
  readonly source?: ((path: string) => string | undefined) | undefined;
  /** Returns short labels for the messages of a run, by their JSON. */
  readonly labels?: ((trace: Trace) => Readonly<Record<string, string>>) | undefined;
  /** Show all steps. */
  readonly verbose?: boolean | undefined;
}

const INDENT = '  ';
/** The steps that are shown without `verbose`. The page has all of them. */
const MAX_STEPS = 8;
/** Effects that rarely explain a failure. The wrong step is shown with all of its effects. */
const BACKGROUND: readonly TraceStep['effects'][number]['type'][] = [
  'setTimer',
  'cancelTimer',
  'put',
  'sync',
];

/** Formats a failure in paragraphs. `title` is the title of its check. */
export function failureParagraphs(
  failure: CheckFailure,
  title: string,
  options: FailureOptions,
): readonly string[] {
  const { paper, verbose } = options;
  const { run, counterexample, guarantee } = failure;
  const violation = run?.firstViolation;
  // Shrinking keeps the wrong step, but not the missing progress, so the two may be about different nodes.
  const inRun =
    guarantee?.kind === 'progress' && run !== undefined && (run.shrunkFrom ?? 0) > run.steps
      ? ', in a shorter run'
      : '';
  return [
    // Unless a guarantee broke, why the check failed in the end matters less than the first wrong step.
    violation === undefined || guarantee !== undefined ? outcomeOf(failure, title, paper) : '',
    violation === undefined
      ? ''
      : paragraph(
          paper,
          plainText(
            `${guarantee ? `First wrong step${inRun}: node` : 'Node'} ${violation.node} ${violation.text}.`,
          ),
          INDENT,
        ),
    codeOf(failure, options),
    run?.trace === undefined
      ? shorten(counterexample, verbose)
          .map((line) => truncated(paper, INDENT + plainText(line)))
          .join('\n')
      : stepsOf(run.trace, failure, options),
  ].filter((text) => text !== '');
}

/** What was wrong. Long values are shown below each other. */
function outcomeOf(failure: CheckFailure, title: string, paper: Paper): string {
  const { kind, property, expected, received } = failure;
  // The message starts with the property, which is often the title of the check.
  const message =
    property === title ? failure.message.slice(`${title}: `.length) || failure.message : failure.message;
  const line = formatFailure({ ...failure, message });
  if (kind !== 'expectation' || expected === undefined || line.length + INDENT.length <= paper.width)
    return paragraph(paper, line, INDENT);
  return [
    paragraph(paper, plainText(`${message}:`), INDENT),
    labelled(paper, 'expected', plainText(expected)),
    labelled(paper, 'was', plainText(received ?? '')),
  ].join('\n');
}

function codeOf(failure: CheckFailure, { paper, pathOf, source }: FailureOptions): string {
  const { run, cause } = failure;
  // If nodes came to a standstill, the last call into the code means nothing.
  const place = run === undefined || cause !== undefined ? placeOf(failure) : placesOf(failure)[0];
  if (place === undefined) return '';
  const where = `${pathOf(place.path)}:${place.line}  ${paper.colour.dim(plainText(place.fn))}`;
  const text = source?.(place.path);
  const frame = text === undefined ? [] : frameLines(paper, codeFrame(text, place.line));
  return [paragraph(paper, where, INDENT), ...frame].join('\n');
}

/** Indents a code frame and cuts lines that are too long. */
export function frameLines(paper: Paper, frame: string): readonly string[] {
  return plainText(frame)
    .split('\n')
    .map((line) => truncated(paper, INDENT + line))
    .map((line) => (line.startsWith(`${INDENT}▸`) ? paper.colour.bold(line) : line));
}

/** The steps up to the first wrong one, and those up to the harm that it did. */
function stepsOf(trace: Trace, failure: CheckFailure, { paper, verbose, labels }: FailureOptions): string {
  const { firstViolation, shrunkFrom = 0 } = failure.run ?? {};
  const harm = harmOf(failure);
  const known = labels?.(trace);
  const format = ({ effects, ...step }: TraceStep) => {
    // Shrinking withholds messages that don't matter.
    const shown = effects.map((effect) =>
      effect.type === 'send' && effect.fate === 'withheld' ? { ...effect, fate: 'sent' as const } : effect,
    );
    const label = (message: JsonValue) => known?.[JSON.stringify(message)] ?? formatMessage(message);
    return plainText(formatStepWithEffects({ ...step, effects: shown }, label));
  };
  const wrong = trace.steps.findIndex(({ step }) => step === firstViolation?.step);
  const upToWrong = wrong < 0 ? trace.steps : trace.steps.slice(0, wrong + 1);
  const later = failure.guarantee?.kind === 'safety' ? trace.steps.slice(upToWrong.length) : [];
  const shown =
    verbose === true
      ? trace.steps
      : later.length === 0
        ? upToWrong.slice(-MAX_STEPS)
        : [...upToWrong.slice(-MAX_STEPS / 2), ...later.slice(-MAX_STEPS)];
  const width = Math.max(0, ...shown.map((step) => timeOf(trace, step).length));
  const lines = shown.map((step) => {
    const isWrong = step.step === firstViolation?.step;
    const isMarked = isWrong || step.step === harm?.step;
    const at = `${isWrong ? '▸' : isMarked ? '✗' : ' '} ${timeOf(trace, step).padStart(width)}  `;
    if (isMarked || verbose === true) {
      const block = paragraph(paper, format(step), ' '.repeat(INDENT.length + at.length), INDENT + at);
      return isMarked ? paper.colour.bold(block) : block;
    }
    const effects = step.effects.filter(({ type }) => !BACKGROUND.includes(type));
    return truncated(paper, INDENT + at + format({ ...step, effects }));
  });
  const between = verbose === true ? 0 : later.length - MAX_STEPS;
  if (between > 0)
    lines.splice(-MAX_STEPS, 0, paper.colour.dim(`${INDENT}  … ${counted(between, 'more step')} …`));
  const omittedCount = upToWrong.length + later.length - shown.length;
  const from = shrunkFrom > trace.steps.length ? `, shrunk from ${formatNumber(shrunkFrom)}` : '';
  const all = `${counted(trace.steps.length, 'step')}${from}`;
  return [
    paper.colour.dim(
      `${INDENT}  ${omittedCount > 0 ? `… ${later.length > 0 ? '' : 'the last '}${shown.length} of ${all}` : all}`,
    ),
    ...lines,
  ].join('\n');
}

function timeOf({ untimed }: Trace, { step, time }: TraceStep): string {
  return untimed === true ? `${step}.` : `${time} ms`;
}

/** Keeps the beginning and the end. */
function shorten(lines: readonly string[], verbose = false): readonly string[] {
  if (verbose || lines.length <= MAX_STEPS + 1) return lines;
  const half = MAX_STEPS / 2;
  return [...lines.slice(0, half), `… ${lines.length - 2 * half} more lines …`, ...lines.slice(-half)];
}
