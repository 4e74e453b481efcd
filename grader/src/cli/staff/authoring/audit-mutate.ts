import {
  type Change,
  drawSample,
  type Harm,
  isSample,
  readSample,
} from '../../../authoring/audit/changes/changes.ts';
import { MutationAudit } from '../../../authoring/audit/changes/mutate.ts';
import { parseList } from '../../../authoring/audit/runs/implementations.ts';
import type { Lab } from '../../../course/catalogue.ts';
import { modeOf } from '../../../course/mode-of.ts';
import { outputFile } from '../../../course/output-file.ts';
import type { Course } from '../../../course/policy/course.ts';
import { passMarkOf } from '../../../course/policy/pass-mark.ts';
import { formatJson } from '../../../files/json.ts';
import { hasGuarantees } from '../../../judging/points/score.ts';
import { table } from '../../../terminal-text.ts';
import { UsageError } from '../../../usage-error.ts';

export interface MutateCommand {
  /** Test the checks on so many one-line changes, or on all, instead of the audit. */
  readonly mutate?: number | 'all' | undefined;
  readonly seed?: number | undefined;
  readonly effort?: number | undefined;
  /** The files that the changes are written to and read from. */
  readonly save?: string | undefined;
  readonly sample?: string | undefined;
  readonly only?: string | undefined;
  readonly exact?: boolean;
  readonly jobs?: number | undefined;
}

const LABELS: Readonly<Record<NonNullable<Change['verdict']>, string>> = {
  invalid: "don't compile",
  stuck: 'fail a basic scenario',
  caught: 'harmful, stopped by the checks',
  survivor: 'no harm found',
  escape: 'harmful, and pass (escapes)',
};

/** `npm run audit -- labN --mutate`. Returns the exit code. */
export async function mutateCommand(lab: Lab, course: Course, options: MutateCommand): Promise<number> {
  const { id } = lab.manifest;
  const { seed = 1, effort = 20, mutate, save } = options;
  if (!hasGuarantees(lab) || lab.expected.some((check) => modeOf(lab, check.id) !== 'simulated'))
    throw new UsageError(`--mutate requires a lab with guarantees and only simulated checks, unlike ${id}.`);
  const saved = save === undefined ? undefined : outputFile(save, isSample);
  saved?.check();
  const sampling = { count: mutate === 'all' ? undefined : mutate, seed, only: parseList(options.only) };
  const sample =
    options.sample === undefined
      ? await drawSample(lab, sampling)
      : readSample(lab, options.sample, sampling);
  const { changes } = sample;
  if (changes.length === 0)
    throw new UsageError(
      `No change of ${id} matches. --only takes "reference", a variant, or the name of a change.`,
    );
  const having = (wanted: string): Change[] => changes.filter(({ verdict }) => verdict === wanted);
  const printed = new Set<Change>();
  const onProgress = (text: string): void => {
    saved?.write(formatJson(sample));
    console.error(`${id}: ${text}`);
    for (const change of having('escape').filter((one) => !printed.has(one))) {
      printed.add(change);
      console.log(formatEscape(change));
    }
  };
  const onSuspects = (suspects: readonly Change[], harm: Harm): void =>
    console.log(`? ${formatHarm(harm)} only for a group: --exact --only ${suspects.map(({ name }) => name)}`);
  onProgress(`changes: ${changes.length}`);
  const [mark, isExact, workers] = [passMarkOf(course, id), options.exact, options.jobs];
  await new MutationAudit(lab, sample, {
    mark,
    seed,
    effort,
    isExact,
    workers,
    onProgress,
    onSuspects,
  }).run();

  const counts = Object.entries(LABELS).map(([verdict, label]) => [label, `${having(verdict).length}`]);
  console.log(`\n${table([[`changes to ${id}`, `${changes.length}`], ...counts])}`);
  const harmfulCount = changes.filter(({ harm }) => harm).length;
  const share = harmfulCount === 0 ? '' : ` (${((100 * printed.size) / harmfulCount).toFixed(1)} %)`;
  console.log(`Harmful changes that pass: ${printed.size} of ${harmfulCount}${share}`);
  return printed.size === 0 ? 0 : 1;
}

function formatEscape({ name, path, line, source, how, edit, harm, points }: Change): string {
  return [
    `✗ ${name} ${path}:${line} gets ${points} points ${how}`,
    source,
    edit,
    harm && formatHarm(harm),
  ].join('\n    ');
}

function formatHarm({ check, seed }: Harm): string {
  return `${check} shows harm${seed === undefined ? '' : ` with the seed ${seed}`}`;
}
