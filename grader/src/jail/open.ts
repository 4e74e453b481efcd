import { UsageError } from '../usage-error.ts';
import { INNER_PROBE, probeJail, QUICK_PROBES, suggestFixes } from './doctor.ts';
import { findPackages } from './packages.ts';
import { findUnreadable, permissionAdvice } from './permissions.ts';
import { NoJail, openJail, openWithoutJail, type Sandbox } from './sandbox.ts';

/** Opens a jail for `use`, or runs without one if requested. Throws a `UsageError` that suggests a fix if the jail doesn't work. */
export async function withSandbox<T>(
  kind: Sandbox['kind'],
  use: (sandbox: Sandbox) => Promise<T>,
  needsInner = false,
): Promise<T> {
  const sandbox = await openSandbox(kind, needsInner);
  try {
    return await use(sandbox);
  } finally {
    sandbox.remove();
  }
}

/** Like `withSandbox`, but the caller removes it. */
export async function openSandbox(kind: Sandbox['kind'], needsInner = true): Promise<Sandbox> {
  if (kind === 'none') return openWithoutJail();
  const packages = findPackages().modules;
  const unreadable = findUnreadable(packages);
  if (unreadable !== undefined)
    throw new UsageError(`The jail can't read ${unreadable}.\n${permissionAdvice(packages)}`);
  let sandbox: Sandbox;
  try {
    sandbox = openJail();
  } catch (error) {
    if (!(error instanceof NoJail)) throw error;
    throw new UsageError(`${error.message}\n${suggestFixes('', error.missing).join('\n')}\n${WITHOUT}`);
  }
  const proof = await probeJail(
    sandbox,
    QUICK_PROBES.filter((probe) => needsInner || !INNER_PROBE.test(probe)),
  );
  const failed = proof.filter(({ holds }) => !holds);
  if (failed.length === 0) return sandbox;
  sandbox.remove();
  const what = failed.map(({ what, found }) => `  ${what}: ${found}`).join('\n');
  const remedies = [...new Set(failed.flatMap(({ remedies }) => remedies))];
  throw new UsageError(
    `The jail does not work on this machine:\n${what}\n${remedies.join('\n')}\n${WITHOUT}`,
  );
}

const WITHOUT =
  'For details, run:  npm run grade -- doctor\nTo grade without a jail, add --sandbox=none. The results are unofficial.';
