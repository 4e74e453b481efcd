/** How requests reach GitHub and Canvas. */

import { readFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';
import { gunzipSync } from 'node:zlib';
import { git } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import { readAgain } from './retries.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

const VARIABLES = /^((https|all|no)_proxy|GIT_(PROXY_)?SSL_(CAINFO|CAPATH|CERT|KEY)|SSL_CERT_(FILE|DIR))$/i;
const SETTINGS = /^http\.(proxy|proxyauthmethod|(proxy)?ssl(cainfo|capath|cert|key))$/;

const MAX_REDIRECTS = 20;

interface Network {
  readonly env: Readonly<Record<string, string>>;
  /** From git's configuration, by lowercase name. */
  readonly settings: Readonly<Record<string, string>>;
}

/** The user's proxy and certificates for `url`. No other setting is taken, so none runs a program or turns off verification. */
export function networkOf(url: string, variables: Variables): Network {
  if (!url.startsWith('https:')) return { env: {}, settings: {} };
  const { HOME, XDG_CONFIG_HOME, GIT_CONFIG_GLOBAL, GIT_CONFIG_SYSTEM, GIT_CONFIG_NOSYSTEM } = variables;
  // git fails if no setting matches, so one is added.
  const listed = git('/', ['-c', 'http.sslVerify=true', 'config', '-z', '--get-urlmatch', 'http', url], {
    env: { HOME, XDG_CONFIG_HOME, GIT_CONFIG_GLOBAL, GIT_CONFIG_SYSTEM, GIT_CONFIG_NOSYSTEM },
  });
  const settings: Record<string, string> = {};
  for (const entry of listed.toString('utf8').split('\0')) {
    const [name = '', value = ''] = entry.split('\n');
    if (SETTINGS.test(name)) settings[name] = value.startsWith('~/') ? `${HOME}${value.slice(1)}` : value;
  }
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(variables)) if (value && VARIABLES.test(name)) env[name] = value;
  return { env, settings };
}

export interface Request {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | undefined;
}

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
}

/** Throws unless the whole reply arrives. It repeats a read after an error, but never a write. */
export type Send = (url: string, request: Request) => Promise<Reply>;

interface SenderOptions {
  /** The length of a second in ms, for all waits. Shorter in tests. */
  readonly secondMs: number;
  /** A redirect to another origin is followed without the token. */
  readonly followsRedirects: boolean;
}

/** Sends with the same proxy and certificate authorities as git. Node's `fetch` ignores both, and takes three times as long. */
export async function senderFor(
  url: string,
  variables: Variables,
  { secondMs, followsRedirects }: SenderOptions,
): Promise<Send> {
  const { env, settings } = networkOf(url, variables);
  const proxy =
    settings['http.proxy'] ?? env.https_proxy ?? env.HTTPS_PROXY ?? env.all_proxy ?? env.ALL_PROXY ?? '';
  const file = env.GIT_SSL_CAINFO ?? settings['http.sslcainfo'] ?? env.SSL_CERT_FILE;
  const httpsProxy = proxy === '' || proxy.includes('://') ? proxy : `http://${proxy}`;
  // The address isn't shown, because it may contain a password.
  if (httpsProxy !== '' && !URL.canParse(httpsProxy))
    throw new UsageError("The proxy in $HTTPS_PROXY or git's http.proxy must look like http://HOST:PORT.");
  const files = [file, variables.NODE_EXTRA_CA_CERTS].flatMap((path) => path || []);
  const tls = file ? { ca: [...rootCertificates, ...files.map(readCertificates)] } : {};
  const undici = await import('undici');
  const dispatcher = new undici.EnvHttpProxyAgent({
    ...{ httpProxy: '', httpsProxy, noProxy: env.no_proxy ?? env.NO_PROXY ?? '' },
    ...{ connect: tls, requestTls: tls, proxyTls: tls },
  }).compose(undici.interceptors.redirect({ maxRedirections: followsRedirects ? MAX_REDIRECTS : 0 }));
  const send: Send = async (target, { method, headers, body = null }) => {
    const all = { 'user-agent': 'distributed-systems-labs', ...headers, 'accept-encoding': 'gzip' };
    const reply = await undici.request(target, { method, headers: all, body, dispatcher });
    const bytes = Buffer.from(await reply.body.arrayBuffer());
    const isPacked = reply.headers['content-encoding'] === 'gzip' && bytes.length > 0;
    return {
      status: reply.statusCode,
      headers: Object.fromEntries(
        Object.entries(reply.headers).map(([name, value]) => [name, String(value)]),
      ),
      body: isPacked ? gunzipSync(bytes) : bytes,
    };
  };
  return (target, request) =>
    request.method === 'GET' ? readAgain(() => send(target, request), secondMs) : send(target, request);
}

function readCertificates(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    throw new UsageError(
      `Can't read the certificates in ${path}. Correct the variable or the git setting that names this file.`,
    );
  }
}
