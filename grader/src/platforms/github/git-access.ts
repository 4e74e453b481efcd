import { tmpdir } from 'node:os';
import { git, line } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { networkOf, type Variables } from '../transport/network.ts';

/** The first version that reads `GIT_CONFIG_COUNT`. */
const MIN_GIT = '2.31';

/** Throws `UsageError` if git would ignore the token. */
export function requireRecentGit(printed: string = line(git(tmpdir(), ['--version']))): void {
  const version = /\d+\.\d+/.exec(printed)?.[0];
  if (version !== undefined && version.localeCompare(MIN_GIT, 'en', { numeric: true }) < 0)
    throw new UsageError(
      `git ${version} is too old to be given the token for GitHub. Install git ${MIN_GIT} or newer.`,
    );
}

/** Environment variables that let git read and write `url`. The token is never written to disk. */
export function gitAccess(
  url: string,
  token: string,
  variables: Variables = process.env,
): Readonly<Record<string, string>> {
  const basic = Buffer.from(`x-access-token:${token}`).toString('base64');
  const { env, settings } = networkOf(url, variables);
  const all = Object.entries({ [`http.${url}.extraHeader`]: `Authorization: Basic ${basic}`, ...settings });
  return {
    ...env,
    GIT_ALLOW_PROTOCOL: 'https:file',
    GIT_CONFIG_COUNT: String(all.length),
    ...Object.fromEntries(all.map(([name], index) => [`GIT_CONFIG_KEY_${index}`, name])),
    ...Object.fromEntries(all.map(([, value], index) => [`GIT_CONFIG_VALUE_${index}`, value])),
  };
}
