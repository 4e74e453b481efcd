import { statSync, watch } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import type { Outcome } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { sentenceOf } from '../../feedback/explanation/explanation.ts';
import { ProgressCount } from '../../feedback/terminal/progress.ts';
import { WatchScreen } from '../../feedback/terminal/watch-screen.ts';
import { prepareJudges } from '../../judging/judge/teams.ts';
import { reportOutcome } from '../../judging/load/locate.ts';
import { planCheck } from '../../judging/plan/plan-check.ts';
import { nextFailure, positionOf, simplestFirst } from '../../judging/points/next-failure.ts';
import { nameOfWrongStep, type SavedFailure } from '../../judging/result/failure-record.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { plainText } from '../../plain-text.ts';
import { canRedraw, firstLines, paragraph, type Terminal } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { Check } from './check.ts';
import { printNote } from './notes.ts';

const WAITING_FOR_CHANGE = 'Waiting for a change. Press Ctrl+C to stop.';
/** Editors write a file in several steps. */
const SETTLE_MS = 100;

/** Calls `run` now and after each change in the folder, until interrupted. Its signal is aborted at the next change. */
export async function atEachChange(
  folder: string,
  run: (changed: AbortSignal) => Promise<unknown>,
): Promise<never> {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`Can't watch ${folder}: there is no such folder.`);
  for (;;) {
    const change = new AbortController();
    const changed = new Promise((done) => change.signal.addEventListener('abort', done));
    // A new watcher also sees the files that an editor has replaced.
    const watcher = watch(folder, { recursive: true }, (_event, name) => {
      if (name === null || /\.(ts|md)$/.test(name)) change.abort();
    });
    try {
      await run(change.signal);
      await changed;
    } catch (error) {
      if (!change.signal.aborted) throw error;
    } finally {
      watcher.close();
    }
    await setTimeout(SETTLE_MS);
  }
}

/** Shows the result after each change, and before it the verdict on the last failure. A change stops the running checks. */
export function watchChecks(
  lab: Lab,
  course: Course,
  options: { readonly folder: string; readonly deep: boolean | undefined },
  check: Check,
): Promise<never> {
  const screen = new WatchScreen(process.stdout);
  let last = lastFailure(lab, options.folder);
  return atEachChange(options.folder, async (signal) => {
    const first = last;
    const count = new ProgressCount();
    screen.show(() => '');
    const { result, view } = await check({ first, signal }, (progress, head) => {
      if (head !== undefined && canRedraw(process.stdout))
        screen.show((terminal, height) => firstLines(head(terminal), height));
      if (progress.type === 'repeated' && first !== undefined)
        screen.show((terminal, height) =>
          firstLines(formatVerdict(first, progress.outcome, terminal), height),
        );
      screen.showProgress(count.take(progress));
    });
    last = lastFailure(lab, options.folder, nextFailure(result)?.name ?? (first && nameOf(first)));
    screen.show(view, WAITING_FOR_CHANGE);
    // One process loads while the student edits. The next round uses or stops it.
    const { judges } = planCheck(lab, course, { type: 'check', isDeep: options.deep });
    prepareJudges({ ...judges, checks: judges.checks.slice(0, 1) });
  });
}

function nameOf({ check, wrongStep }: SavedFailure): string {
  return wrongStep === undefined ? check : nameOfWrongStep(wrongStep);
}

/** The saved failure with this name, otherwise the simplest one of the first stage. */
function lastFailure({ manifest, expected }: Lab, folder: string, name?: string): SavedFailure | undefined {
  const { saved, notes } = new SavedFailures(manifest.id, folder).read(expected.map(({ id }) => id));
  for (const note of notes) printNote(note);
  const positions = new Map(expected.map((check) => [check.id, positionOf(check, manifest)]));
  const position = ({ check }: SavedFailure): number => positions.get(check) ?? 0;
  return (
    saved.find((one) => nameOf(one) === name) ??
    saved.toSorted((a, b) => position(a) - position(b) || simplestFirst(a.failure, b.failure))[0]
  );
}

/** One run that passes doesn't show that a bug is fixed, so this speaks only of the run. */
function formatVerdict(saved: SavedFailure, outcome: Outcome, terminal: Terminal): string {
  const { colour } = terminal;
  const { verdict, failure: own, wrongSteps = [] } = reportOutcome(outcome);
  const failure =
    own ??
    wrongSteps.find(({ requirement }) => saved.wrongStep !== undefined && requirement === saved.wrongStep);
  const line = (mark: string, text: string): string =>
    paragraph(terminal, `${mark} ${colour.bold(nameOf(saved))}  ${text}`, '  ', '');
  // A file with an error has no exports.
  if (verdict === 'inconclusive' || failure?.kind === 'missing-export')
    return line(colour.yellow('?'), "The last failure couldn't be repeated.");
  if (failure === undefined) return line(colour.green('✓'), 'The run that failed passes now.');
  const isWarning = own === undefined && saved.failure.isDangerous !== true;
  const head = isWarning
    ? line(colour.yellow('!'), 'still has a warning')
    : line(colour.red('✗'), 'still fails');
  return `${head}\n${paragraph(terminal, plainText(sentenceOf(failure)), '  ')}`;
}
