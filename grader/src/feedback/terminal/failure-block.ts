/** How the terminal shows one failure: what went wrong, the student's code, and the steps that led there. */
import {
  formatMessage,
  formatStepWithEffects,
  type JsonValue,
  type Trace,
  type TraceStep,
} from 'harness/trace';
import { formatFailure, harmOf } from '../../judging/result/failure-text.ts';
import type { CheckFailure } from '../../judging/result/schema.ts';
import { counted, formatNumber, plainText } from '../../plain-text.ts';
import { firstLines, heightOf, labelled, paragraph, type Terminal, truncated } from '../../terminal-text.ts';
import { type CodeOptions, codeBlock } from './code-block.ts';

export interface FailureOptions extends CodeOptions {
  /** The lines for what went wrong and the code. The steps come after these. */
  readonly height?: number;
  /** Show at most these steps before the wrong one, and as many before the harm. An even number. */
  readonly maxSteps?: number;
  /** Returns short labels for the messages of a run, by their JSON. */
  readonly labels?: ((trace: Trace) => Readonly<Record<string, string>>) | undefined;
  /** Show all steps. */
  readonly verbose?: boolean | undefined;
}

const INDENT = '  ';
/** The steps that are shown without `verbose`. The page has all of them. */
const MAX_STEPS = 8;
/** A longer message would push the code off the screen. */
const MAX_TEXT_LINES = 6;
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
  const { terminal, verbose, height = Number.POSITIVE_INFINITY, maxSteps } = options;
  const { run, counterexample, guarantee } = failure;
  const violation = run?.firstViolation;
  // Shrinking keeps the wrong step, but not the missing progress, so the two may be about different nodes.
  const inRun =
    guarantee?.kind === 'progress' && run !== undefined && (run.shrunkFrom ?? 0) > run.steps
      ? ', in a shorter run'
      : '';
  const texts = [
    // Unless a guarantee broke, why the check failed in the end matters less than the first wrong step.
    violation === undefined || guarantee !== undefined
      ? outcomeOf(failure, title, terminal, verbose ? undefined : MAX_TEXT_LINES)
      : '',
    violation === undefined
      ? ''
      : paragraph(
          terminal,
          plainText(
            `${guarantee ? `First wrong step${inRun}: node` : 'Node'} ${violation.node} ${violation.text}.`,
          ),
          INDENT,
        ),
  ].filter((text) => text !== '');
  const code = codeBlock(failure, height - heightOf(texts.join('\n\n')) - 1, options);
  return [
    ...texts,
    code,
    maxSteps === 0
      ? ''
      : run?.trace === undefined
        ? shorten(counterexample, options)
            .map((line) => truncated(terminal, INDENT + plainText(line)))
            .join('\n')
        : stepsOf(run.trace, failure, options),
  ].filter((text) => text !== '');
}

/** What was wrong. Long values are shown below each other. */
function outcomeOf(failure: CheckFailure, title: string, terminal: Terminal, maxLines?: number): string {
  const { kind, property, expected, received } = failure;
  // The message starts with the property, which is often the title of the check.
  const message =
    property === title ? failure.message.slice(`${title}: `.length) || failure.message : failure.message;
  const line = formatFailure({ ...failure, message });
  if (kind !== 'expectation' || expected === undefined || line.length + INDENT.length <= terminal.width)
    return firstLines(paragraph(terminal, line, INDENT), maxLines);
  return [
    paragraph(terminal, plainText(`${message}:`), INDENT),
    firstLines(labelled(terminal, 'expected', plainText(expected)), maxLines),
    firstLines(labelled(terminal, 'was', plainText(received ?? '')), maxLines),
  ].join('\n');
}

/** The steps up to the first wrong one, and those up to the harm that it did. */
function stepsOf(
  trace: Trace,
  failure: CheckFailure,
  { terminal, verbose, maxSteps = MAX_STEPS, labels }: FailureOptions,
): string {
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
        ? upToWrong.slice(-maxSteps)
        : [...upToWrong.slice(-maxSteps / 2), ...later.slice(-maxSteps)];
  const width = Math.max(0, ...shown.map((step) => timeOf(trace, step).length));
  const lines = shown.map((step) => {
    const isWrong = step.step === firstViolation?.step;
    const isMarked = isWrong || step.step === harm?.step;
    const at = `${isWrong ? '▸' : isMarked ? '✗' : ' '} ${timeOf(trace, step).padStart(width)}  `;
    if (isMarked || verbose === true) {
      const block = paragraph(terminal, format(step), ' '.repeat(INDENT.length + at.length), INDENT + at);
      return isMarked ? terminal.colour.bold(block) : block;
    }
    const effects = step.effects.filter(({ type }) => !BACKGROUND.includes(type));
    return truncated(terminal, INDENT + at + format({ ...step, effects }));
  });
  const between = verbose === true ? 0 : later.length - maxSteps;
  if (between > 0)
    lines.splice(-maxSteps, 0, terminal.colour.dim(`${INDENT}  … ${counted(between, 'more step')} …`));
  const omittedCount = upToWrong.length + later.length - shown.length;
  const from = shrunkFrom > trace.steps.length ? `, shrunk from ${formatNumber(shrunkFrom)}` : '';
  const all = `${counted(trace.steps.length, 'step')}${from}`;
  return [
    terminal.colour.dim(
      `${INDENT}  ${omittedCount > 0 ? `… ${later.length > 0 ? '' : 'the last '}${shown.length} of ${all}` : all}`,
    ),
    ...lines,
  ].join('\n');
}

function timeOf({ untimed }: Trace, { step, time }: TraceStep): string {
  return untimed === true ? `${step}.` : `${time} ms`;
}

/** Keeps the beginning and the end. */
function shorten(
  lines: readonly string[],
  { verbose, maxSteps = MAX_STEPS }: FailureOptions,
): readonly string[] {
  if (verbose || lines.length <= maxSteps + 1) return lines;
  const half = maxSteps / 2;
  return [...lines.slice(0, half), `… ${lines.length - 2 * half} more lines …`, ...lines.slice(-half)];
}
