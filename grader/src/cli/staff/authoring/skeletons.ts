import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { originalsPath } from 'harness/runtime';
import { requireValidSolution } from '../../../authoring/audit/validate.ts';
import { outdatedRuleExamples } from '../../../authoring/examples/record.ts';
import { outdatedExample } from '../../../authoring/lab/examples.ts';
import { labsWithPrivatePart } from '../../../authoring/lab/private-part.ts';
import { type Outdated, outdatedSkeletons } from '../../../authoring/lab/skeletons.ts';
import { readLabOf, readManifest } from '../../../course/catalogue.ts';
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
  const update = (files: readonly Outdated[]): void => {
    outdated.push(...files);
    for (const { path, text } of files) {
      console.log(`${text === undefined ? 'no longer generated' : 'outdated'}: ${path}`);
      if (!check) writeOrDelete(join(root, path), text);
    }
  };
  const errors: string[] = [];
  for (const number of numbers) {
    try {
      if (examples === undefined) {
        const manifest = readManifest(number);
        await requireValidSolution({ manifest });
        const files = outdatedSkeletons(root, [{ manifest }]);
        update(files);
        if (check && files.some(({ path }) => path === originalsPath(manifest.folder))) continue;
      }
      // Checks and examples can use the given files and the starter code, so those are written first.
      const lab = readLabOf(undefined, number);
      if (examples === undefined) update(await outdatedExample(root, lab));
      update(await outdatedRuleExamples(root, lab, examples));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      errors.push(`Skipped lab${number}: ${error.message}`);
    }
  }
  if (errors.length > 0) throw new UsageError(errors.join('\n'));
  if (outdated.length === 0) console.log('All files are up to date.');
  else if (!check) console.log('Updated all of them.');
  return check && outdated.length > 0 ? 1 : 0;
}

function writeOrDelete(path: string, text: string | undefined): void {
  if (text === undefined) rmSync(path);
  else {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
}
