/** Runs in the jail: makes the runs that decide whether a repair is right. */
import { bundleSubmission, type CheckJob, exportsFor, runChecks } from 'harness/runtime';
import type { JudgedLab } from '../../../course/catalogue.ts';
import { writeRecord } from '../../../jail/records.ts';
import { createJob, supervision } from '../../../judging/judge/job.ts';
import { reportOutcome } from '../../../judging/load/locate.ts';
import { compare, type RunVersion, retry, type WantedComparison } from './comparison.ts';

/** A new wrong step already decides, so nothing searches on for its harm. Only a failed check runs as it did in grading. */
export async function writeComparisons(
  lab: Pick<JudgedLab, 'manifest' | 'checks'>,
  repaired: string,
  { unchanged, shown, ids, slips }: WantedComparison,
): Promise<void> {
  const code = {
    repaired,
    unchanged: (await bundleSubmission(unchanged, exportsFor(lab.manifest, 'simulated'))).code,
  };
  // Only a lab with guarantees reports a wrong step without harm.
  const countsSteps = lab.manifest.guarantees !== undefined;
  const finding = countsSteps && slips.length === 0 ? 'wrong-step' : 'failure';
  const running =
    (fields: Partial<CheckJob>): RunVersion =>
    async (version, some) => {
      const job = createJob(lab, 'simulated', code[version], {
        ids: [...some],
        stopAt: Object.fromEntries(some.map((id) => [id, finding])),
        defersSearch: true,
        defersShrinking: true,
        ...fields,
      });
      const { outcomes } = await runChecks(job, supervision());
      return outcomes
        .filter(({ cause }) => cause !== 'not-run')
        .map((one) => reportOutcome(countsSteps ? one : { ...one, wrongSteps: [] }));
    };
  const first =
    'replay' in shown
      ? await compare([shown.id], slips, running({ replays: { [shown.id]: [shown.replay] } }))
      : await retry(shown, running({ seeds: [shown.seed], stopAt: {}, defersSearch: false }));
  writeRecord({ type: 'compared', on: 'shown', comparison: first });
  if (first.type === 'as-good')
    writeRecord({ type: 'compared', on: 'checks', comparison: await compare(ids, slips, running({})) });
}
