/** What `grader/bin/prepare.mjs` runs before npm packs a checkout. */
import { recordPackedStarterCode } from '../src/authoring/lab/starter-code.ts';
import { UsageError } from '../src/usage-error.ts';

/** Returns the exit code. */
export function preparePackage(): number {
  try {
    recordPackedStarterCode();
    return 0;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    console.error(error.message);
    return 2;
  }
}
