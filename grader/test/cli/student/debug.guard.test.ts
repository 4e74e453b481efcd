import { createServer } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { readFailure } from '../../../src/judging/result/saved-failures.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn } from '../submissions.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..');
const reference = join('solutions-private', 'lab3-failure-detector', 'solution', 'mon-leader-detector.ts');

it('stops at a breakpoint in the TypeScript with --debug', async () => {
  // Occupies the default port, so that the command has to use another.
  const blocker = createServer();
  await new Promise<void>((resolve) =>
    blocker.once('error', () => resolve()).listen(9229, '127.0.0.1', resolve),
  );
  const run = join(root, 'grader', 'bin', 'run.mjs');
  const child = execa(
    process.execPath,
    [run, 'lab3', '--check', '--solution', '--debug', '--only', 'highest-leads'],
    { cwd: root, reject: false },
  );
  const address = await new Promise<string>((resolve) => {
    let text = '';
    child.stderr.on('data', (chunk: Buffer) => {
      text += chunk.toString();
      const found = /ws:\/\/\S+/.exec(text)?.[0];
      if (found !== undefined) resolve(found);
    });
  });
  const socket = new WebSocket(address);
  await new Promise((resolve) => socket.once('open', resolve));
  let id = 0;
  const post = (method: string, params = {}) => socket.send(JSON.stringify({ id: ++id, method, params }));
  const sources: string[] = [];
  const pausedIn: string[] = [];
  socket.on('message', (data) => {
    const { method, params } = JSON.parse(String(data));
    if (method === 'Debugger.scriptParsed' && params.url === 'submission.js') {
      const [, base64 = ''] = String(params.sourceMapURL).split('base64,');
      sources.push(...JSON.parse(Buffer.from(base64, 'base64').toString()).sources);
    }
    if (method !== 'Debugger.paused') return;
    const { functionName } = params.callFrames[0];
    if (functionName !== '') pausedIn.push(functionName);
    // `disable` removes all breakpoints: one stop is enough.
    post(functionName === '' ? 'Debugger.resume' : 'Debugger.disable');
  });
  post('Debugger.enable');
  post('Runtime.enable');
  // V8 resolves these breakpoints when it parses the script.
  for (let lineNumber = 0; lineNumber < 300; lineNumber += 5) {
    post('Debugger.setBreakpointByUrl', { urlRegex: 'submission\\.js', lineNumber });
  }
  post('Runtime.runIfWaitingForDebugger');
  const { stdout, exitCode } = await child;
  socket.terminate();
  blocker.close();
  expect(
    sources.some((source) => source.startsWith('file:') && source.endsWith(reference.split('\\').join('/'))),
  ).toBe(true);
  expect(stdout).toContain('Waiting for a debugger');
  expect(exitCode).toBe(0);
  expect(pausedIn).not.toEqual([]);
});

it('makes the failing run once, in one process, with --replay --debug', async () => {
  const home = scratchFolder();
  const broken = copySolution(home, 3);
  replaceIn(broken, 'evt-failure-detector.ts', 'this.delay += this.delta', 'this.delay += 0');
  replaceIn(
    broken,
    'leader-node.ts',
    'onTimer(name: string): void {',
    'onTimer(name: string): void { debugger;',
  );
  const run = join(root, 'grader', 'bin', 'run.mjs');
  const args = [run, 'lab3', '--impl', broken, '--replay', 'ln-agreement', '--debug', '--json'];
  const child = execa(process.execPath, args, { cwd: home, reject: false });
  const addresses = new Set<string>();
  /** The node and the time of each stop. */
  const stops: string[] = [];
  const attach = (address: string) => {
    const socket = new WebSocket(address);
    let id = 0;
    const post = (method: string, params = {}) => socket.send(JSON.stringify({ id: ++id, method, params }));
    socket.on('open', () => {
      post('Debugger.enable');
      post('Runtime.runIfWaitingForDebugger');
    });
    socket.on('message', (data) => {
      const { method, params, result } = JSON.parse(String(data));
      if (result?.result !== undefined) stops.push(result.result.value);
      if (method !== 'Debugger.paused') return;
      const [{ functionName, callFrameId }] = params.callFrames;
      const expression = "this.env.id + ' at ' + this.env.now()";
      if (functionName === 'onTimer') post('Debugger.evaluateOnCallFrame', { callFrameId, expression });
      post('Debugger.resume');
    });
    // The process is stopped as soon as it has a result.
    socket.on('error', () => {});
  };
  for await (const line of child.iterable({ from: 'stderr' })) {
    const address = /^Debugger listening on (ws:\S+)/.exec(line)?.[1];
    if (address === undefined || addresses.has(address)) continue;
    addresses.add(address);
    attach(address);
  }
  const { stdout, exitCode } = await child;
  const { run: reported } = JSON.parse(stdout).checks.find(({ id }) => id === 'ln-agreement').failure;
  const saved = readFailure(join(home, '.lab', 'lab3-ln-agreement.json')).failure.run;
  expect([addresses.size, exitCode, reported.steps]).toEqual([1, 1, saved?.steps]);
  const timers = reported.trace.steps.filter(({ event }) => event.type === 'timer');
  expect(timers).not.toEqual([]);
  expect(stops).toEqual(expect.arrayContaining(timers.map(({ node, time }) => `${node} at ${time}`)));
  expect(stops).toEqual([...new Set(stops)]);
});
