import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { ClusterRecording } from 'harness/runtime';
import { beforeEach, expect, it } from 'vitest';
import { runCommand } from '../../run-command.ts';
import { scratchFolder } from '../../scratch-folder.ts';
import { copySolution, replaceIn } from '../submissions.ts';

const root = join(import.meta.dirname, '..', '..', '..', '..');
let home = '';
beforeEach(() => {
  home = scratchFolder();
});

/** Runs a cluster with these commands. `until` waits for an indication. */
async function cluster(lab: string, commands: readonly string[], ...args: string[]) {
  const program = join(root, 'grader', 'bin', 'run.mjs');
  const { stdout, exitCode } = await execa(process.execPath, [program, lab, '--cluster', ...args], {
    cwd: home,
    reject: false,
    env: { NO_COLOR: '1', TMPDIR: home },
    input: commands.join('\n'),
  });
  return { stdout, exitCode };
}

/** The solution of Lab 4 with a change in its node. */
function brokenPaxos(from: string, to: string): string {
  const folder = copySolution(home, 4);
  replaceIn(folder, 'paxos-node.ts', from, to);
  return folder;
}

it('shows a type error first, and an undeclared name throws at its line', async () => {
  const folder = brokenPaxos('export class', 'const limit = MISSING;\nexport class');
  const { stdout } = await cluster('lab4', ['status'], '--impl', folder);
  expect(stdout).toMatch(
    /^! \S*(paxos-node\.ts:\d+):.*type error[\s\S]*top-level code of a file threw ReferenceError: MISSING is not defined\s+\S*\1:/,
  );
});

it('elects another leader when one is killed, and the old one when it restarts', async () => {
  const { stdout, exitCode } = await cluster(
    'lab3',
    [
      'until all {"type": "trust", "leader": 3}',
      'kill 3',
      'until 0 {"type": "trust", "leader": 2}',
      'until 1 {"type": "trust", "leader": 2}',
      'start 3',
      'until all {"type": "trust", "leader": 3}',
    ],
    ...['--solution', '--nodes', '4'],
  );
  expect(stdout).not.toContain('First wrong step');
  expect(exitCode).toBe(0);

  const recording = readFileSync(join(home, '.lab', 'cluster-lab3.json'), 'utf8');
  const { steps, nodes } = ClusterRecording.parse(JSON.parse(recording)).trace;
  expect(existsSync(join(home, '.lab', 'cluster-lab3.html'))).toBe(true);
  expect(nodes).toEqual([0, 1, 2, 3]);
  const deliveries = steps.flatMap(({ step, event }) => (event.type === 'deliver' ? [{ step, event }] : []));
  expect(deliveries.length).toBeGreaterThan(10);
  expect(deliveries.filter(({ step, event }) => event.send === undefined || event.send >= step)).toEqual([]);

  // The nodes' disks are deleted, and --check does not mistake the trace for a saved failure.
  expect(readdirSync(home).filter((name) => name.startsWith('lab-cluster-'))).toEqual([]);
  const check = await runCommand(home, 'lab3', '--check', '--solution', '--only', 'highest-leads');
  expect(check.exitCode).toBe(0);
});

it('keeps a decision after all nodes are killed', async () => {
  const { stdout, exitCode } = await cluster(
    'lab4',
    [
      'request 2 {"type": "propose", "value": "b"}',
      'until all {"type": "decide", "value": "b"}',
      'kill all',
      'start all',
      'until all {"type": "decide", "value": "b"}',
    ],
    '--solution',
  );
  expect(stdout.match(/decide\(value: "b"\)/g)).toHaveLength(6);
  expect(exitCode).toBe(0);
});

it('reports the first wrong step', async () => {
  const { stdout, exitCode } = await cluster(
    'lab4',
    ['request 2 {"type": "propose", "value": "b"}', 'until all {"type": "decide", "value": "b"}'],
    ...['--impl', brokenPaxos('this.env.storage.sync();', '')],
  );
  expect(stdout).toMatch(/First wrong step: at step \d+, node \d/);
  expect(exitCode).toBe(1);
});

it('keeps a restarted node cut off, stops a paused one, and records both', async () => {
  const trusts = (node: string, leader: number) => `until ${node} {"type": "trust", "leader": ${leader}}`;
  const commands = [
    ...['partition 0', 'kill 0', 'start 0', trusts('0', 0), 'heal', trusts('all', 2)],
    ...['pause 2', trusts('0', 1), 'resume 2', trusts('all', 2), 'pause all'],
  ];
  const { stdout, exitCode } = await cluster('lab3', commands, '--solution');
  expect(exitCode, stdout).toBe(0);
  const file = readFileSync(join(home, '.lab', 'cluster-lab3.json'), 'utf8');
  const { steps } = ClusterRecording.parse(JSON.parse(file)).trace;
  const restart = steps.findIndex(({ event }) => event.again);
  const timeout = steps.slice(restart).find(({ node, event }) => node === 0 && event.type === 'timer');
  expect(timeout.effects.flatMap(({ fate }) => fate ?? [])).toEqual(['sent', 'cut', 'cut']);
  expect(steps.map(({ event }) => event.change?.type ?? event.type).join()).toMatch(
    /partition.*heal.*pause.*resume/,
  );
});

it.each([5, 6])('blames only the stale read of Lab %i after pauses and a partition', async (lab) => {
  const impl = copySolution(home, lab);
  const bank = lab === 5 ? 'this.state.bank' : "this.machine['bank']";
  const fromMemory = `  override onRequest(client: NodeId, request: Request): void {
    if (request.transaction.type !== 'balance') return this.order(client, request);
    this.env.emit({ ...request, type: 'reply', result: ${bank}.execute(request.account, request.transaction) });
  }

  order(`;
  replaceIn(impl, 'replica.ts', '  override onRequest(', fromMemory);
  const commands = [
    'pause leader',
    'deposit bob 5',
    'resume all',
    'partition 2',
    'deposit ann 50',
    'at 2 balance ann',
  ];
  const { stdout, exitCode } = await cluster(`lab${lab}`, commands, '--impl', impl);
  expect(stdout).toMatch(/First wrong step: .* node 2 answered that ann has 0; expected 50/);
  expect(exitCode).toBe(1);
});

it('reports where a node threw', async () => {
  const impl = brokenPaxos('    this.election.onStart();', "    throw new Error('mine');");
  const { stdout, exitCode } = await cluster('lab4', ['stop'], '--impl', impl);
  expect(stdout).toMatch(/Error: mine {2}\S+\/paxos-node\.ts:\d+:\d+/);
  expect(exitCode).toBe(1);
});

it('replaces replicas while the bank serves clients', async () => {
  const request = (clientSeq: number, account: string, transaction: object) =>
    `request all ${JSON.stringify({ type: 'request', clientId: 1, clientSeq, account, transaction })}`;
  const { stdout, exitCode } = await cluster(
    'lab5',
    [
      request(1, 'ann', { type: 'deposit', amount: 50 }),
      'until any {"type": "reply", "clientSeq": 1, "result": {"balance": 50}}',
      request(2, '', { type: 'reconfigure', replicas: [2, 3, 4] }),
      'until any {"type": "reply", "clientSeq": 2}',
      // Both the old and the new replicas keep a majority.
      'kill 0',
      request(3, 'ann', { type: 'deposit', amount: 10 }),
      'until any {"type": "reply", "clientSeq": 3, "result": {"balance": 60}}',
    ],
    '--solution',
  );
  expect(stdout).not.toContain('First wrong step');
  expect(exitCode).toBe(0);
});

it('finishes its commands and writes the trace when nobody reads its output', async () => {
  const args = [join(root, 'grader', 'bin', 'run.mjs'), 'lab3', '--cluster', '--solution'];
  const running = execa(process.execPath, args, { cwd: home, input: 'kill leader\n', reject: false });
  running.stdout.destroy();
  const { exitCode, stderr } = await running;
  expect(exitCode, stderr).toBe(0);
  expect(existsSync(join(home, '.lab', 'cluster-lab3.json'))).toBe(true);
});
