import { readFileSync, watch } from 'node:fs';
import { builtFile } from 'harness/runtime';
import type { Lab } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import type { SavedFailure } from '../../../judging/result/failure-record.ts';
import { shownReplay } from '../../../judging/result/saved-runs.ts';
import { plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { jsonInPage, textInPage } from '../failure-page/in-page.ts';
import { untilInterrupted } from '../page/local-server.ts';
import { adviseTunnel, openAddress, shouldOpenUnasked } from '../page/open-browser.ts';
import { loadForStepping } from './load.ts';
import { servePage } from './server.ts';
import { type Beginning, Stepping } from './stepping.ts';

interface StepperOptions {
  readonly folder: string;
  /** Whether `folder` has the reference solution, which a class must not see by accident. */
  readonly isSolution: boolean;
  /** A saved run; the stepper starts at its end. */
  readonly from: SavedFailure | undefined;
  /** Part of the id or title of an exploration. */
  readonly only: string | undefined;
  readonly watch: boolean;
  /** Returns the command that repeats a saved failure. */
  readonly again: (file: string) => string;
}

/** Editors write a file in several steps. */
const SETTLE_MS = 100;

/** `--explore`: serves the stepper until it is interrupted. Throws `UsageError` if there is nothing to step through. */
export async function serveStepper(lab: Lab, options: StepperOptions): Promise<number> {
  const { folder } = options;
  const beginning = beginningOf(lab, options);
  const loaded = await loadForStepping(lab, folder);
  if (!('job' in loaded))
    throw new UsageError(`Fix these errors first:\n${loaded.map((line) => plainText(line)).join('\n')}`);
  const stepping = new Stepping(lab, loaded, options.again, options.isSolution);
  const first = await stepping.begin(beginning);
  if (first.run === undefined) {
    stepping.stop();
    throw new UsageError(plainText(first.error ?? 'The run could not start.'));
  }
  const html = readFileSync(builtFile('stepper.html'), 'utf8')
    .replace('{{title}}', () => textInPage(`Stepping through ${lab.manifest.title}`))
    .replace('{{data}}', () => jsonInPage(null));
  const page = await servePage(
    html,
    () => ({ run: stepping.run }),
    (request) => stepping.take(request),
  );
  console.log(`Open this in a browser on this machine:\n\n  ${page.address}\n`);
  if (shouldOpenUnasked()) openAddress(page.address);
  else adviseTunnel(page.address);
  if (first.error !== undefined) console.log(plainText(first.error));
  if (first.stopped !== undefined) console.log(`The saved run ends early: ${plainText(first.stopped)}.`);
  console.log(
    options.watch
      ? 'It reloads your code when you change it. Press Ctrl+C to stop.'
      : 'Press Ctrl+C to stop.',
  );
  const watcher = options.watch
    ? atEachChange(folder, async () => {
        const changed = await loadForStepping(lab, folder);
        page.tell(
          'job' in changed
            ? await stepping.reload(changed)
            : { error: `Not reloaded: ${changed.join('; ')}` },
        );
      })
    : undefined;
  await untilInterrupted();
  watcher?.close();
  stepping.stop();
  await page.close();
  return 0;
}

function beginningOf(lab: Lab, { from, only }: StepperOptions): Beginning {
  if (from === undefined) {
    if (only === undefined) return {};
    const wanted = only.toLowerCase();
    const found = lab.expected.find(({ id, title }) =>
      [id, title].some((text) => text.toLowerCase().includes(wanted)),
    );
    // Some explorations are only for the stepper, and are no checks.
    return { check: found?.id ?? only };
  }
  if (from.lab !== lab.manifest.id)
    throw new UsageError(
      `This is a run of ${from.lab}. Open it with:  ${commandLine(from.lab, '--explore')} --from …`,
    );
  const { replay, run } = from.failure;
  const { check } = from;
  if (replay?.path !== undefined) return { check, path: replay.path };
  if (run?.trace?.untimed === true) {
    // No position follows a step that threw.
    const hasThrown = run.evidence?.steps.some(({ role }) => role === 'threw');
    return { check, trace: hasThrown ? { ...run.trace, steps: run.trace.steps.slice(0, -1) } : run.trace };
  }
  const kind = lab.expected.find(({ id }) => id === check)?.kind;
  const shown =
    run === undefined || kind === undefined || from.isOutdated ? undefined : shownReplay(from, kind);
  if (shown === undefined)
    throw new UsageError(
      `The failure of ${check} has no run of nodes to step through. See it with:  ${commandLine(from.lab, `--replay ${check}`)}`,
    );
  return { check, timed: { replay: shown } };
}

function atEachChange(folder: string, changed: () => Promise<void>) {
  let waiting: NodeJS.Timeout | undefined;
  return watch(folder, { recursive: true }, (_event, name) => {
    if (name !== null && !name.endsWith('.ts')) return;
    clearTimeout(waiting);
    waiting = setTimeout(
      () => void changed().catch((error: unknown) => console.error(String(error))),
      SETTLE_MS,
    );
  });
}
