import { type WebSocket, WebSocketServer } from 'ws';
import { parseValidJson } from '../../../files/json.ts';
import { type LocalServer, serveLocally } from '../page/local-server.ts';
import { type PageNews, PageRequest } from './messages.ts';

/** The maximum size of a request in bytes. Messages of nodes can be large. */
const MAX_BYTES = 2_000_000;

interface ServedPage extends LocalServer {
  /** Sends an update to all open pages. */
  readonly tell: (news: PageNews) => void;
}

/** Serves a page and its WebSocket on this machine only. */
export async function servePage(
  html: string,
  now: () => PageNews,
  take: (request: PageRequest) => Promise<PageNews>,
): Promise<ServedPage> {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MAX_BYTES });
  const server = await serveLocally({
    answer: async (path, form) =>
      path === '' && form === undefined ? { type: 'text/html; charset=utf-8', body: html } : undefined,
    connect: (request, socket, head) =>
      sockets.handleUpgrade(request, socket, head, (page) => serveSocket(page, now, take)),
  });
  return {
    ...server,
    tell: (news) => {
      for (const page of sockets.clients) send(page, news);
    },
    close: async () => {
      for (const page of sockets.clients) page.terminate();
      await server.close();
    },
  };
}

/** Handles the requests of a page one at a time. */
function serveSocket(
  page: WebSocket,
  now: () => PageNews,
  take: (request: PageRequest) => Promise<PageNews>,
): void {
  send(page, now());
  let work: Promise<void> = Promise.resolve();
  page.on('message', (data) => {
    const request = parseValidJson(String(data), PageRequest);
    if (request === undefined) {
      send(page, { error: 'invalid request' });
      return;
    }
    const { id } = request;
    work = work
      .then(() => take(request))
      .catch(
        (error: unknown): PageNews => ({ error: error instanceof Error ? error.message : String(error) }),
      )
      .then((news) => send(page, { ...news, id }));
  });
  page.on('error', () => page.terminate());
}

function send(page: WebSocket, news: PageNews): void {
  if (page.readyState === page.OPEN) page.send(JSON.stringify(news));
}
