import { realpathSync } from 'node:fs';
import { courseRoot, tokenVariable } from 'harness/runtime';
import { UsageError } from '../usage-error.ts';
import { suggestFixes } from './advice.ts';
import { INNER_PROBE, probeJail, QUICK_PROBES } from './doctor.ts';
import { requireWorkingInstallation } from './installation.ts';
import { findPackages } from './packages.ts';
import { findUnreadable, permissionAdvice } from './permissions.ts';
import { NoJail, openJail, openWithoutJail, type Sandbox } from './sandbox.ts';

/** The kinds of sandbox in which the installation has worked. Trying it takes a second, which would delay each repair in an exam. */
const triedKinds = new Set<Sandbox['kind']>();

/** Opens a jail for `use`, or runs without one if requested. Throws a `UsageError` that suggests a fix if the jail doesn't work. */
export async function withSandbox<T>(
  kind: Sandbox['kind'],
  use: (sandbox: Sandbox) => Promise<T>,
  needsInner = false,
): Promise<T> {
  // Code with sockets is an ordinary program, which can read the environment of its parents.
  const token = kind === 'none' && needsInner ? tokenVariable() : undefined;
  if (token !== undefined)
    throw new UsageError(
      `Nothing was graded, because student code with sockets could read $${token} without the jail. Leave out --sandbox none, or run \`grade\` in a terminal without the token.`,
    );
  const sandbox = await openSandbox(kind, needsInner);
  try {
    return await use(sandbox);
  } finally {
    sandbox.remove();
  }
}

/** Like `withSandbox`, but the caller removes it. */
export async function openSandbox(kind: Sandbox['kind'], needsInner = true): Promise<Sandbox> {
  const sandbox = kind === 'none' ? openWithoutJail() : openJailOrAdvise();
  try {
    if (kind !== 'none') await requireWorkingJail(sandbox, needsInner);
    if (!triedKinds.has(kind)) await requireWorkingInstallation(sandbox);
    triedKinds.add(kind);
    return sandbox;
  } catch (error) {
    sandbox.remove();
    throw error;
  }
}

function openJailOrAdvise(): Sandbox {
  const course = realpathSync.native(courseRoot());
  if (course.startsWith('/usr/'))
    throw new UsageError(
      `Code in the jail can read all of /usr, and so the solutions in ${course}. Move the course and its private folder out of /usr.`,
    );
  const packages = findPackages().modules;
  const unreadable = findUnreadable(packages);
  if (unreadable !== undefined)
    throw new UsageError(`The jail can't read ${unreadable}.\n${permissionAdvice(packages)}`);
  try {
    return openJail();
  } catch (error) {
    if (!(error instanceof NoJail)) throw error;
    throw new UsageError([error.message, ...suggestFixes('', error.missing)].join('\n'));
  }
}

/** Reports only the first probe that fails: if the jail doesn't start, all of them fail for the same reason. */
async function requireWorkingJail(sandbox: Sandbox, needsInner: boolean): Promise<void> {
  const probes = QUICK_PROBES.filter((probe) => needsInner || !INNER_PROBE.test(probe));
  const failed = (await probeJail(sandbox, probes)).find(({ holds }) => !holds);
  if (failed === undefined) return;
  const { what, found, remedies } = failed;
  throw new UsageError(
    ['The jail does not work on this machine:', `  found: ${found}`, `  expected: ${what}`, ...remedies].join(
      '\n',
    ),
  );
}
