import { originalsPath } from 'harness/runtime';
import { requireValidSolution } from '../../../authoring/audit/validate.ts';
import { outdatedRuleExamples } from '../../../authoring/examples/record.ts';
import { outdatedExample } from '../../../authoring/lab/examples.ts';
import { renewFiles } from '../../../authoring/lab/generated-files.ts';
import { labsWithPrivatePart } from '../../../authoring/lab/private-part.ts';
import { type Outdated, outdatedSkeletons } from '../../../authoring/lab/skeletons.ts';
import { readLabOf, readManifest } from '../../../course/catalogue.ts';
import { WouldLoseWork } from '../../../files/outputs.ts';
import { UsageError } from '../../../usage-error.ts';

interface Options {
  readonly check: boolean;
  readonly labs?: readonly number[] | undefined;
  /** Record only the examples of these requirements. */
  readonly examples?: readonly string[] | undefined;
}

/** `npm run skeletons`: updates the starter code and the example runs. `check`: only lists outdated files. Returns the exit code. */
export async function skeletons(root: string, { check, labs, examples }: Options): Promise<number> {
  const numbers = labs ?? labsWithPrivatePart();
  if (numbers.length === 0)
    throw new UsageError(
      'This command requires a staff checkout, with a lab in the folder solutions-private.',
    );
  const outdated: Outdated[] = [];
  const errors = new Map<number, string>();
  const forEachLab = async (find: (number: number) => Promise<Outdated[]>): Promise<Outdated[]> => {
    const found: Outdated[] = [];
    for (const number of numbers.filter((one) => !errors.has(one))) {
      try {
        found.push(...(await find(number)));
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        errors.set(number, `Skipped lab${number}: ${error.message}`);
      }
    }
    outdated.push(...found);
    return found;
  };
  const starterCode = await forEachLab(async (number) => {
    if (examples !== undefined) return [];
    const manifest = readManifest(number);
    await requireValidSolution({ manifest });
    return outdatedSkeletons(root, [{ manifest }]);
  });
  // Checks and examples can use the given files and the starter code, so those are written first.
  const undo = check ? undefined : renewFiles(root, starterCode);
  const recordings = await forEachLab(async (number) => {
    const originals = originalsPath(readManifest(number).folder);
    if (check && starterCode.some(({ path }) => path === originals)) return [];
    const lab = readLabOf(undefined, number);
    const example = examples === undefined ? await outdatedExample(root, lab) : [];
    return [...example, ...(await outdatedRuleExamples(root, lab, examples))];
  });
  try {
    if (!check) renewFiles(root, recordings);
  } catch (error) {
    if (error instanceof WouldLoseWork) undo?.();
    throw error;
  }
  for (const { path, text } of outdated)
    console.log(`${text === undefined ? 'no longer generated' : 'outdated'}: ${path}`);
  if (errors.size > 0) throw new UsageError([...errors.values()].join('\n'));
  if (outdated.length === 0) console.log('All files are up to date.');
  else if (!check) console.log('Updated all of them.');
  return check && outdated.length > 0 ? 1 : 0;
}
