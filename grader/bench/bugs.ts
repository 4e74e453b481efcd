import type { Bundles } from 'harness/runtime';
import { audit } from '../src/authoring/audit/audit.ts';
import { type Filter, parseSelection } from '../src/authoring/audit/runs/implementations.ts';
import { bundled } from '../src/authoring/audit/runs/judge-many.ts';
import type { BenchOptions } from '../src/cli/staff/authoring/bench.ts';
import { type Lab, listedLabNumbers, readLab } from '../src/course/catalogue.ts';
import { readCourseHere } from '../src/course/course-here.ts';
import { passMarkOf } from '../src/course/policy/pass-mark.ts';
import { formatCount } from '../src/plain-text.ts';
import { table } from '../src/terminal-text.ts';
import { UsageError } from '../src/usage-error.ts';
import {
  type Comparison,
  type Effort,
  formatEffort,
  formatRatio,
  hardestQuarter,
  median,
} from './bugs/efforts.ts';
import { withPlainSchedules } from './bugs/plain-schedules.ts';
import { adversaryChecks, search } from './bugs/search.ts';

interface Row {
  readonly name: string;
  readonly shownBy: string | undefined;
  /** Absent if the lab doesn't use the adversary. */
  readonly efforts?: Comparison;
}

/** `npm run bench -- bugs`: handler calls until each unsafe mutant breaks a safety guarantee, with random schedules and with the adversary. */
export async function benchBugs({
  labs = listedLabNumbers(readCourseHere()),
  only,
  seeds = 3,
  budget = 200_000,
}: BenchOptions): Promise<number> {
  const isSelected = parseSelection({ only, class: 'unsafe' });
  const measured: (readonly Row[])[] = [];
  for (const lab of labs.map(readLab).filter(({ staff, manifest }) => staff && manifest.guarantees)) {
    const rows = await measure(lab, (one) => one.kind === 'mutant' && isSelected(one), seeds, budget);
    if (rows.length === 0) continue;
    measured.push(rows);
    console.log(
      `${lab.manifest.id}: handler calls until a safety guarantee breaks, median of ${formatCount(seeds, 'seed')} (>: gave up)`,
    );
    console.log(`${formatRows(rows)}\n${formatSummary(rows)}\n`);
  }
  if (measured.length === 0)
    throw new UsageError('No seeded bug of the class `unsafe` matches. Check --lab and --only.');
  if (measured.length > 1) console.log(`All labs\n${formatSummary(measured.flat())}`);
  return 0;
}

async function measure(
  lab: Lab,
  includes: Filter,
  seedCount: number,
  budget: number,
): Promise<readonly Row[]> {
  const { passAbove } = passMarkOf(readCourseHere(), lab.manifest.id);
  const mutants = await audit(lab, passAbove, { includes, isPointsOnly: true });
  const checks = mutants.length === 0 ? [] : await adversaryChecks(lab);
  if (checks.length === 0) return mutants.map(({ name, shownBy }) => ({ name, shownBy }));
  const bugs: Bundles[] = [];
  for (const { name, files } of mutants) bugs.push(await bundled(lab, name, files));
  const searchAll = async (searched: Lab) => {
    const bySeed: (readonly Effort[])[] = [];
    for (let seed = 1; seed <= seedCount; seed++)
      bySeed.push(await search(searched, checks, bugs, { seed, budget }));
    return (i: number) => median(bySeed.flatMap((efforts) => efforts[i] ?? []));
  };
  const [random, adversary] = [await searchAll(withPlainSchedules(lab)), await searchAll(lab)];
  return mutants.map(({ name, shownBy }, i) => ({
    name,
    shownBy,
    efforts: { random: random(i), adversary: adversary(i) },
  }));
}

function formatRows(rows: readonly Row[]): string {
  const right = (cells: readonly string[]) => cells.map((cell) => cell.padStart(11));
  return table([
    ['mutant', ...right(['random', 'adversary', 'ratio']), 'shown by the public check'],
    ...rows.map(({ name, efforts, shownBy = 'none' }) => [
      name,
      ...right(
        efforts === undefined
          ? ['-', '-', '-']
          : [formatEffort(efforts.random), formatEffort(efforts.adversary), formatRatio(efforts)],
      ),
      shownBy,
    ]),
  ]);
}

function formatSummary(rows: readonly Row[]): string {
  const shownCount = rows.filter(({ shownBy }) => shownBy !== undefined).length;
  const shown = `public checks show ${shownCount} of ${rows.length} (${Math.floor((100 * shownCount) / rows.length)}%)`;
  const all = rows.flatMap(({ efforts }) => efforts ?? []);
  if (all.length === 0) return `${shown}; none of them uses the adversary`;
  const foundCount = (side: keyof Comparison) => all.filter((bug) => bug[side].isFound).length;
  const found = all.filter(({ random, adversary }) => random.isFound || adversary.isFound);
  const quarter = (title: string, bugs: readonly Comparison[]) => {
    const total = hardestQuarter(bugs);
    return `${title} (${total.count}): random ${formatEffort(total.random)}, adversary ${formatEffort(total.adversary)}, ratio ${formatRatio(total)}`;
  };
  return [
    shown,
    `of ${all.length}, random schedules find ${foundCount('random')} and the adversary ${foundCount('adversary')}`,
    quarter('hardest quarter for random schedules', all),
    ...(found.length > 0 && found.length < all.length
      ? [quarter('the same without bugs that neither finds', found)]
      : []),
  ].join('\n');
}
