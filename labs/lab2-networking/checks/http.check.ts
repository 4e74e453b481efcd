import { checksOf, expect } from 'harness/author';
import type { Lab2Check } from './interface.ts';
import { startHttpServer } from './support/http.ts';
import { expectLifecycle } from './support/lifecycle.ts';

const check = checksOf<Lab2Check>('http');

check('http-root', { title: '/ returns a greeting', points: 1, requires: ['2.8'] }, async (student) => {
  const port = await startHttpServer(student);
  const { status, body } = await student.http(port, '/');
  expect(status, 'the status of /').toBe(200);
  expect(body, 'the body of /').toBe('Hello World!\n');
});

check(
  'http-counter',
  {
    title: '/counter counts all requests',
    points: 2,
    requires: ['2.9'],
    hint: 'Count each request when it arrives, before you look at its path.',
  },
  async (student) => {
    const port = await startHttpServer(student);
    for (const [i, path] of ['/counter', '/', '/counter', '/nowhere', '/github', '/counter'].entries()) {
      const { status, body } = await student.http(port, path);
      if (path !== '/counter') continue;
      expect(status, 'the status of /counter').toBe(200);
      expect(body, `the body of /counter for request ${i + 1}`).toBe(`counter: ${i + 1}\n`);
    }
    const bodies = await Promise.all(
      Array.from({ length: 20 }, async () => (await student.http(port, '/counter')).body),
    );
    student.tell('20 concurrent requests for /counter');
    expect(new Set(bodies).size, 'different numbers for 20 concurrent requests').toBe(20);
  },
);

check(
  'http-github',
  { title: '/github redirects to GitHub permanently', points: 1, requires: ['2.10'] },
  async (student) => {
    const port = await startHttpServer(student);
    const { status, headers } = await student.http(port, '/github');
    expect(status, 'the status of /github').toBe(301);
    expect(String(headers.location), 'the Location header of /github').toMatch(
      /^https?:\/\/(www\.)?github\.com\/?$/,
    );
  },
);

check(
  'http-not-found',
  { title: 'Every other path must get the status 404', points: 1, requires: ['2.11'] },
  async (student) => {
    const port = await startHttpServer(student);
    for (const path of ['/nowhere', '/counter/', '/Counter', '/a?path=/counter', '//', '/%']) {
      expect((await student.http(port, path)).status, `the status of ${path}`).toBe(404);
    }
    expect((await student.http(port, '/?a=b')).status, 'the status of /?a=b').toBe(200);
  },
);

check(
  'http-lifecycle',
  {
    title: 'The HTTP server listens on 127.0.0.1 until it is closed',
    points: 1,
    requires: ['2.1', '2.2'],
    hint: 'close() of a Node server waits for open connections. Close them too.',
  },
  (student) =>
    expectLifecycle(student, {
      name: 'your HTTP server',
      isTcp: true,
      // Node closes idle connections itself, but not one whose first request is incomplete.
      use: async (peer, port) => {
        await peer.write('GET / HTTP/1.1\r\n');
        // When this is answered, the server has read the beginning of the first request.
        await student.http(port, '/');
      },
      start: async ({ lab, state }) => {
        const started = await lab.startHttpServer(0);
        state.server = started;
        return started.port;
      },
    }),
);
