/** Keeps someone else's code, where it runs as an ordinary program, from the solutions and the token. */
import { confineJudges, secretsInReach } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { quote, separator } from '../../course/shell-text.ts';
import { UsageError } from '../../usage-error.ts';

/** Jails the code in these folders if it needs that. Throws `UsageError` if the command or the machine can't. */
export async function guardSecrets(
  { manifest }: Lab,
  folders: readonly string[],
  canJail: boolean,
): Promise<void> {
  for (const folder of folders) {
    const secrets = secretsInReach(folder, manifest.folder);
    if (secrets === undefined) continue;
    if (canJail && (await jailAllChecks())) return;
    const grade = commandLine('grade', `${quote(folder)} --lab ${labNumber(manifest.id)}`, separator());
    throw new UsageError(
      `Nothing was run, because the code in ${folder} would run outside the jail, where it can read ${secrets}.
To check it in the jail:  ${grade}
If you wrote it yourself, copy it to skeletons/${manifest.folder}/, and leave out --impl.`,
    );
  }
}

/** Returns false if the jail doesn't work here. `grade` then says why. Its files are removed when the command ends. */
async function jailAllChecks(): Promise<boolean> {
  const { openSandbox } = await import('../../jail/open.ts');
  const sandbox = await openSandbox('bubblewrap').catch((error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
    return undefined;
  });
  if (sandbox?.confinement === undefined) return false;
  confineJudges(sandbox.confinement);
  return true;
}
