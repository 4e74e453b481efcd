/** What `grader/bin/prepare.mjs` runs before npm packs a checkout, or installs it from git. */
import { recordPackedStarterCode } from '../src/authoring/lab/starter-code.ts';
import { UsageError } from '../src/usage-error.ts';

/** Returns why the checkout must not become a package, if there is a reason. */
export function preparePackage(): string | undefined {
  try {
    recordPackedStarterCode();
    return undefined;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return error.message;
  }
}
