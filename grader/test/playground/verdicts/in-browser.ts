/** Checks files in a browser, with the workers of the shared site. */
import { EventEmitter, once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { build } from 'esbuild';
import { BARE_ENV, Child } from 'harness/runtime';
import { siteFiles } from '../../../src/authoring/site/serve.ts';
import { launch } from '../../feedback/viewer/chromium.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { sharedSite } from '../site.ts';

/** Opens an address. Returns a promise of the browser's end, and a function that ends it. */
type Open = (url: URL) => Promise<{ ended: Promise<unknown>; close: () => unknown }>;

export const chromium: Open = async (url) => {
  const browser = await launch();
  const page = await browser.newPage();
  await page.goto(url.href, { waitUntil: 'commit', timeout: 0 });
  return { ended: once(page, 'crash'), close: () => browser.close() };
};

/** Playwright can't drive Debian's Firefox. Its requests to other hosts go to a proxy, which is our server, and refuses them. */
export const firefox: Open = async (url) => {
  const profile = scratchFolder();
  const { hostname: host, port } = url;
  const preferences = {
    'network.proxy.type': 1,
    'network.proxy.http': host,
    'network.proxy.http_port': Number(port),
    'network.proxy.ssl': host,
    'network.proxy.ssl_port': Number(port),
    'network.proxy.failover_direct': false,
    'network.proxy.allow_bypass': false,
    'network.dns.disabled': true,
    'network.trr.mode': 5,
    'network.captive-portal-service.enabled': false,
    'network.connectivity-service.enabled': false,
  };
  const lines = Object.entries(preferences).map(
    ([key, value]) => `user_pref("${key}", ${JSON.stringify(value)});`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join('\n'));
  const child = new Child(['firefox-esr', '--headless', '--no-remote', '--profile', profile, url.href], {
    env: { ...BARE_ENV, PATH: process.env.PATH, HOME: profile },
  });
  return { ended: child.ended, close: () => child.stop() };
};

export async function startBrowser(open: Open) {
  const files = siteFiles(await sharedSite());
  const { outputFiles } = await build({
    entryPoints: [join(import.meta.dirname, 'driver.ts')],
    bundle: true,
    format: 'esm',
    write: false,
  });
  const events = new EventEmitter();
  let nextOrder = once(events, 'order');
  const server = createServer(async (request, response) => {
    const send = (type, body) => response.setHeader('content-type', type).end(body);
    if (!request.url.startsWith('/')) return response.writeHead(403).end();
    if (request.url === '/solve/driver')
      return send('text/html', '<script type="module" src="/driver.js"></script>');
    if (request.url === '/driver.js') return send('text/javascript', outputFiles[0].text);
    if (request.url === '/order') return send('application/json', JSON.stringify((await nextOrder)[0]));
    if (request.url === '/answer') {
      nextOrder = once(events, 'order');
      events.emit('answer', await json(request));
      return response.end();
    }
    delete request.headers['accept-encoding'];
    return files(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const browser = await open(new URL(`http://127.0.0.1:${server.address().port}/solve/driver`));
  const lost = browser.ended.then((end) => [
    { error: `The browser has ended: ${end.stderr ?? 'it crashed'}` },
  ]);
  return {
    async check({ lab, files, only }) {
      events.emit('order', { id: lab.manifest.id, files, only });
      const [{ error, ...answer }] = await Promise.race([once(events, 'answer'), lost]);
      if (error !== undefined) throw new Error(error);
      return answer;
    },
    async close() {
      await browser.close();
      server.close().closeAllConnections();
    },
  };
}
