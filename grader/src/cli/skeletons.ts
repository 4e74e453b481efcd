import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { outdatedExamples } from '../authoring/examples.ts';
import { outdatedSkeletons } from '../authoring/skeletons.ts';
import { UsageError } from '../usage-error.ts';

/** `npm run skeletons`: updates the starter code and the example runs. `check`: only lists outdated files. Returns the exit code. */
export async function skeletons(root: string, { check }: { readonly check: boolean }): Promise<number> {
  if (!existsSync(join(root, 'solutions-private'))) {
    throw new UsageError('This command requires a staff checkout, with the folder solutions-private.');
  }
  const outdated = [...outdatedSkeletons(root), ...(await outdatedExamples(root))];
  for (const { path, text } of outdated) {
    console.log(`${text === undefined ? 'no longer generated' : 'outdated'}: ${path}`);
    if (check) continue;
    const target = join(root, path);
    if (text === undefined) rmSync(target);
    else {
      mkdirSync(dirname(target), { recursive: true });
      writeFileSync(target, text);
    }
  }
  if (outdated.length === 0) console.log('All files are up to date.');
  else if (!check) console.log('Updated all of them.');
  return check && outdated.length > 0 ? 1 : 0;
}
