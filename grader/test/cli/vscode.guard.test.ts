/** Runs what the files in `.vscode/` of an assignment repository say, as the editor does. */
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { generatedPositionFor, LEAST_UPPER_BOUND, TraceMap } from '@jridgewell/trace-mapping';
import { execa } from 'execa';
import picomatch from 'picomatch';
import { beforeAll, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { commandWith, root, writeAssignment } from '../handout/handout.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { replaceIn, solutionOf } from './submissions.ts';

const home = scratchFolder();
const repository = join(home, 'my labs');
const FIBONACCI = 'skeletons/lab1-getting-started/fibonacci.ts';
const UDP = 'skeletons/lab2-networking/udp-server.ts';
const DETECTOR = 'skeletons/lab3-failure-detector/mon-leader-detector.ts';

/** Like the editor's own: each process that inherits it reports its inspector, and waits. */
const BOOTLOADER = `
const inspector = require('node:inspector');
if (require('node:worker_threads').isMainThread) {
  inspector.open(0, '127.0.0.1');
  const report = 'require("node:net").connect(+process.argv[1], "127.0.0.1").end(process.argv[2])';
  const args = ['-e', report, process.env.VSCODE_INSPECTOR_OPTIONS, inspector.url()];
  require('node:child_process').spawnSync(process.execPath, args, { env: {} });
  inspector.waitForDebugger();
}`;

const read = (path) => readFileSync(join(repository, path), 'utf8');
const lineOf = (path, code) =>
  read(path)
    .split('\n')
    .findIndex((line) => line.includes(code)) + 1;

function start(args, file, env = {}) {
  const variables = { workspaceFolder: repository, relativeFile: file };
  const filled = args.map((arg) => arg.replace(/\$\{(\w+)\}/, (_, name) => variables[name]));
  return execa(process.execPath, filled, { cwd: repository, env, reject: false });
}

async function build(file) {
  const [{ args, problemMatcher }] = JSON.parse(read('.vscode/tasks.json')).tasks;
  const { stdout, stderr, exitCode } = await start(args, file);
  const { regexp, ...groups } = problemMatcher.pattern;
  const problems = [...stdout.matchAll(new RegExp(regexp, 'gm'))].map((match) => ({
    file: match[groups.file],
    message: match[groups.message],
  }));
  return { stdout, stderr, exitCode, problems };
}

async function followLink(report) {
  expect(report).not.toMatch(/npm run| --\w/);
  return (await fetch(/http:\S+/.exec(report)[0])).text();
}

function attach(address, breakpoint, onStop) {
  const socket = new WebSocket(address);
  let id = 0;
  const urls = new Map();
  const post = (method, params = {}) => socket.send(JSON.stringify({ id: ++id, method, params }));
  socket.on('open', () => {
    post('Debugger.enable');
    post('Debugger.setInstrumentationBreakpoint', { instrumentation: 'beforeScriptWithSourceMapExecution' });
    post('NodeRuntime.notifyWhenWaitingForDisconnect', { enabled: true });
    post('NodeRuntime.enable');
  });
  socket.on('message', (data) => {
    const { method, params } = JSON.parse(String(data));
    // We may be attached before the process waits.
    if (method === 'NodeRuntime.waitingForDebugger') post('Runtime.runIfWaitingForDebugger');
    if (method === 'NodeRuntime.waitingForDisconnect') socket.close();
    if (method === 'Debugger.scriptParsed') urls.set(params.scriptId, params.url);
    if (method === 'Debugger.scriptParsed' && params.url === 'submission.js') {
      const map = new TraceMap(Buffer.from(params.sourceMapURL.split('base64,')[1], 'base64').toString());
      const { line } = generatedPositionFor(map, { ...breakpoint, column: 0, bias: LEAST_UPPER_BOUND });
      if (line)
        post('Debugger.setBreakpoint', { location: { scriptId: params.scriptId, lineNumber: line - 1 } });
    }
    if (method !== 'Debugger.paused') return;
    for (const breakpointId of params.hitBreakpoints ?? []) {
      onStop(
        params.callFrames[0].functionName,
        params.callFrames.map(({ location }) => urls.get(location.scriptId)),
      );
      post('Debugger.removeBreakpoint', { breakpointId });
    }
    post('Debugger.resume');
  });
  // A process is stopped as soon as it has a result.
  socket.on('error', () => {});
}

/** Presses F5 with a breakpoint on the first line that has `code`. */
async function debug(file, code) {
  const breakpoint = { source: pathToFileURL(join(repository, file)).href, line: lineOf(file, code) };
  const [stops, scripts] = [[], []];
  const onStop = (fn, urls) => {
    stops.push(fn);
    scripts.push(...urls);
  };
  const server = createServer(async (one) => attach(await text(one), breakpoint, onStop));
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  const [{ program, args }] = JSON.parse(read('.vscode/launch.json')).configurations;
  const { stdout } = await start([program, ...args], file, {
    NODE_OPTIONS: `--require ${JSON.stringify(join(home, 'bootloader.cjs'))}`,
    VSCODE_INSPECTOR_OPTIONS: String(server.address().port),
  });
  server.close();
  return { stdout, stops, scripts };
}

beforeAll(async () => {
  await writeAssignment(repository, [1, 2, 3]);
  symlinkSync(join(root, 'node_modules'), join(repository, 'node_modules'));
  writeFileSync(join(home, 'bootloader.cjs'), BOOTLOADER);
  cpSync(join(solutionOf(1), 'fibonacci.ts'), join(repository, FIBONACCI));
  replaceIn(repository, FIBONACCI, 'i < n', 'i <= n');
  cpSync(join(solutionOf(2), 'udp-server.ts'), join(repository, UDP));
  replaceIn(repository, UDP, 'toUpperCase', 'trim');
});

it('puts the failure of the open lab into Problems, and prints paths and a link that work', async () => {
  const { stdout, problems } = await build('labs/lab1-getting-started/README.md');
  expect(problems).toEqual([{ file: FIBONACCI, message: expect.stringContaining('fibonacci(') }]);
  const paths = stdout.match(/[\w/-]+\.ts(?=:\d)/g);
  expect(paths.filter((path) => !existsSync(join(repository, path)))).toEqual([]);
  const [, name] = /\[([\w-]+)\]$/.exec(problems[0].message);
  expect(await followLink(stdout)).toBe(read(`.lab/lab1-${name}.html`));
});

it('links to the example while a lab is untouched', async () => {
  const { stdout } = await build(DETECTOR);
  expect(await followLink(stdout)).toBe(read('.lab/lab3-example.html'));
});

it('asks for a file of a lab', async () => {
  expect(await build('RULES.md')).toMatchObject({
    exitCode: 2,
    stderr: 'RULES.md is not part of a lab. Open one of your files in skeletons/, and try again.',
  });
});

async function expectStopInReplay(file, code, fn) {
  const { stdout, stops } = await debug(file, code);
  expect(stdout).toMatch(/^Replaying /);
  expect(stdout).not.toContain('Debugger');
  expect(stops).toContain(fn);
}

it("replays the failure, and stops in a student's process", () =>
  expectStopInReplay(UDP, 'request.indexOf', 'answerTo'));

it('replays the failure, stops in a function, and keeps the explanation on the linked page', async () => {
  const { stdout } = await build(FIBONACCI);
  const page = await followLink(stdout);
  await expectStopInReplay(FIBONACCI, 'return current', 'fibonacci');
  expect((await followLink(stdout)) === page).toBe(true);
});

it('checks the lab in the debugger if it has no failure, and steps over the checks', async () => {
  const { stdout, stops, scripts } = await debug(DETECTOR, 'throw new NotImplemented');
  expect(stdout).toMatch(/^Checking Lab 3 /);
  expect(stops).not.toEqual([]);
  const [{ skipFiles }] = JSON.parse(read('.vscode/launch.json')).configurations;
  expect(scripts.find((url) => url.startsWith('labs/'))).toSatisfy((url) =>
    picomatch.isMatch(url, skipFiles),
  );
});

it('shows the page of the failure with --open', async () => {
  const browser = join(home, 'browser.mjs');
  const server = createServer();
  const shown = new Promise((done) => server.once('connection', (one) => done(text(one))));
  await new Promise((done) => server.listen(0, '127.0.0.1', done));
  const program = `#!/usr/bin/env node
    import { connect } from 'node:net';
    connect(${server.address().port}, '127.0.0.1').end(await (await fetch(process.argv[2])).text());`;
  writeFileSync(browser, program, { mode: 0o755 });
  const { stdout } = await commandWith({ BROWSER: browser }, repository, 'lab1', '--check', '--open');
  const [, name] = /--replay ([\w-]+)/.exec(stdout);
  expect(stdout).not.toContain('--open');
  expect(await shown).toBe(read(`.lab/lab1-${name}.html`));
  server.close();
});
