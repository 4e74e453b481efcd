import { FATES, type Fate, type Fates, fatesOf, SECRET_SEEDS } from '../../../authoring/audit/blind.ts';
import { proofFaults } from '../../../authoring/audit/proofs.ts';
import { parseList } from '../../../authoring/audit/runs/implementations.ts';
import { WORKERS } from '../../../authoring/audit/runs/judge-many.ts';
import { readBlindBugs } from '../../../authoring/lab/blind-bugs.ts';
import type { Lab } from '../../../course/catalogue.ts';
import type { Course } from '../../../course/policy/course.ts';
import { withSandbox } from '../../../jail/open.ts';
import { formatCount } from '../../../plain-text.ts';
import { Slots } from '../../../term/grading/slots.ts';
import { table } from '../../../terminal-text.ts';
import { UsageError } from '../../../usage-error.ts';

interface BlindOptions {
  readonly only?: string | undefined;
  readonly jobs?: number | undefined;
}

/** `npm run audit -- --blind`. Returns 1 only for a wrong proof: a bug that passes stays, and counts. */
export async function blindCommand(
  labs: readonly Lab[],
  course: Course,
  options: BlindOptions,
): Promise<number> {
  const names = parseList(options.only);
  const chosen = labs.map((lab) => ({
    lab,
    bugs: readBlindBugs(lab).filter(
      ({ name }) => names.length === 0 || names.some((one) => name.includes(one)),
    ),
  }));
  const all = chosen.flatMap(({ lab, bugs }) => bugs.map((bug) => ({ lab, bug })));
  if (all.length === 0)
    throw new UsageError(
      'No blind bug is selected. Compare the labs and --only with solutions-private/*/blind/.',
    );
  const faults: string[] = [];
  for (const { lab, bugs } of chosen) faults.push(...(await proofFaults(lab, bugs)));
  for (const fault of faults) console.log(`✗ ${fault}`);
  if (faults.length > 0) return 1;

  const slots = new Slots(options.jobs ?? WORKERS);
  // The bugs are the course's own code, so they need no jail.
  const fates = await withSandbox('none', (sandbox) =>
    Promise.all(
      all.map(({ lab, bug }) =>
        slots.run(async () => {
          const found = await fatesOf(sandbox, course, lab, bug);
          console.log(`${lab.manifest.id} ${bug.name}: ${formatFates(found)}`);
          return found;
        }),
      ),
    ),
  );
  console.log(`\n${formatRates(fates)}`);
  return 0;
}

export function formatFates({ check, official }: Fates): string {
  if (official.every((fate) => fate === check)) return check;
  const rates = FATES.filter((fate) => official.includes(fate)).map(
    (fate) => `${fate} with ${countOf(fate, official)}`,
  );
  return `${check} in --check; in official grading, ${rates.join(' and ')} of ${official.length} seeds`;
}

export function formatRates(fates: readonly Fates[]): string {
  const row = (title: string, all: readonly Fate[]): string[] => [
    title,
    ...FATES.map((fate) => `${countOf(fate, all)}`),
    `${all.length - countOf('unnoticed', all)} of ${all.length}`,
  ];
  const inCheck = fates.map(({ check }) => check);
  const inGrading = fates.flatMap(({ official }) => official);
  return table([
    [formatCount(fates.length, 'bug'), ...FATES, 'noticed'],
    row('--check', inCheck),
    row(`grading, ${SECRET_SEEDS.length} seeds`, inGrading),
  ]);
}

function countOf(fate: Fate, all: readonly Fate[]): number {
  return all.filter((one) => one === fate).length;
}
