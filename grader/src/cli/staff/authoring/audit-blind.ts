import { FATES, type Fates, fatesOf } from '../../../authoring/audit/blind.ts';
import { proofFaults } from '../../../authoring/audit/proofs.ts';
import { parseList } from '../../../authoring/audit/runs/implementations.ts';
import { WORKERS } from '../../../authoring/audit/runs/judge-many.ts';
import { readBlindBugs } from '../../../authoring/lab/blind-bugs.ts';
import type { Lab } from '../../../course/catalogue.ts';
import type { Course } from '../../../course/policy/course.ts';
import { withSandbox } from '../../../jail/open.ts';
import { counted } from '../../../plain-text.ts';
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
          const { check, official } = await fatesOf(sandbox, course, lab, bug);
          const both = check === official ? check : `${check} by --check, ${official} in official grading`;
          console.log(`${lab.manifest.id} ${bug.name}: ${both}`);
          return { check, official };
        }),
      ),
    ),
  );
  const counts = (key: keyof Fates): string[] =>
    FATES.map((fate) => `${fates.filter((one) => one[key] === fate).length}`);
  const rows = [
    [counted(all.length, 'bug'), ...FATES],
    ['--check', ...counts('check')],
    ['official grading', ...counts('official')],
  ];
  console.log(`\n${table(rows)}`);
  return 0;
}
