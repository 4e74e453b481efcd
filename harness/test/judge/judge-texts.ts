import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'esbuild';
import { execa } from 'execa';
import type { CheckJob, Outcome } from '../../src/judge/records.ts';
import { type Judgement, runChecks, type SupervisorOptions } from '../../src/judge/supervisor.ts';
import { bundleSubmission } from '../../src/load/bundle.ts';
import { builtFile } from '../../src/load/source/installation.ts';
import { type Place, SourceMap } from '../../src/load/source-map.ts';
import type { Frame } from '../../src/load/stack.ts';

/** A judgment, with the places of its failures in the submission. */
export interface Judged extends Judgement {
  readonly outcome: (id: string) => Outcome | undefined;
  readonly place: (id: string) => Place | undefined;
  readonly placeOf: (frames?: readonly Frame[]) => Place | undefined;
  readonly verdicts: Readonly<Record<string, string>>;
  /** Command lines of judge processes that are still running. */
  readonly leftProcesses: readonly string[];
}

interface Options {
  readonly job?: Partial<CheckJob>;
  readonly supervisor?: Partial<SupervisorOptions>;
  readonly judge?: typeof runChecks;
}

/** The line of `text` that ends with the comment `// here: name`. */
export function lineOf(text: string, name: string): number {
  return text.split('\n').findIndex((line) => line.endsWith(`// here: ${name}`)) + 1;
}

/**
 * Judges `submission`, the text of a file that exports `Subject`, with `checks`, the text of a check file. The default limits are
 * too high to matter on any machine. Tests of processor time set a lower limit.
 */
export async function judgeTexts(submission: string, checks: string, options: Options = {}): Promise<Judged> {
  const mode = options.job?.mode ?? 'simulated';
  const bundle = await bundleSubmission(
    [{ path: 'subject.ts', text: submission }],
    { Subject: 'subject.ts' },
    { mode },
  );
  if (bundle.problems.length > 0) throw new Error(JSON.stringify(bundle.problems));
  const check = await build({
    stdin: { contents: checks, loader: 'ts', resolveDir: '.' },
    bundle: true,
    write: false,
    format: 'cjs',
    external: ['harness/author'],
  });
  const ids = [...new Set([...checks.matchAll(/labTest\('([a-z-]+)'/g)].map((match) => match[1] ?? ''))];
  // A unique path finds the processes of this judge.
  const folder = mkdtempSync(join(tmpdir(), 'judge-test-'));
  const program = join(folder, 'judge.cjs');
  symlinkSync(builtFile('judge.cjs'), program);
  const judge = options.judge ?? runChecks;
  try {
    const judgement = await judge(
      {
        submission: bundle.code,
        exports: { Subject: 'subject.ts' },
        checks: [{ name: 'texts.check.ts', code: check.outputFiles[0]?.text ?? '' }],
        ids,
        seeds: [1],
        limitMs: 60_000,
        locked: true,
        mode,
        ...options.job,
      },
      { program, guardMs: 120_000, heapMiB: 256, ...options.supervisor },
    );
    const map = new SourceMap(bundle.map);
    const outcomeOf = (id: string) => judgement.outcomes.find((outcome) => outcome.id === id);
    const placeOf = (frames: readonly Frame[] = []) => map.place(frames);
    return {
      ...judgement,
      outcome: outcomeOf,
      place: (id) => placeOf(outcomeOf(id)?.failure?.frames),
      placeOf,
      verdicts: Object.fromEntries(judgement.outcomes.map(({ id, verdict }) => [id, verdict])),
      leftProcesses: (await commandLines()).filter((line) => line.includes(program)),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

async function commandLines(): Promise<string[]> {
  if (!existsSync('/proc/self/cmdline')) return (await execa('ps', ['-eo', 'args'])).stdout.split('\n');
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map((pid) => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
      } catch {
        return '';
      }
    });
}
