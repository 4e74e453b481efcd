import { networkOf, type Variables } from './network.ts';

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
