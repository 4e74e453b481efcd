import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { expectedChecks } from '../src/checks/expected.ts';
import { listedChecks } from '../src/deprecated/manifest.ts';
import * as author from '../src/programs/author.ts';
import { checkTypes, inspectStructure, supervise } from '../src/runtime.ts';
import { causalPast, tellStep } from '../src/trace.ts';
import { judgeTexts } from './judge/judge-texts.ts';

const sample = (arbitrary) => author.fc.sample(arbitrary, { seed: 1, numRuns: 30 });

it('draws the same values with old options', () => {
  const { schedules, tcpConditions, datagramConditions } = author;
  const options = { nodes: [2, 4], faults: ['crash', 'slow'] };
  expect(sample(schedules({ ...options, calmWithin: 50 }))).toEqual(
    sample(schedules({ ...options, stableWithin: 50 })),
  );
  expect(sample(tcpConditions({ piece: 3, latency: 9 }))).toEqual(
    sample(tcpConditions({ maxPiece: 3, maxLatency: 9 })),
  );
  const broken = sample(tcpConditions({ breaks: { kinds: ['stall'], bytes: 9, most: 1 } }));
  expect(new Set(broken.map(({ breaks }) => breaks.map(({ kind }) => kind).join()))).toEqual(
    new Set(['', 'stall']),
  );
  const lossy = sample(datagramConditions({ fates: ['lose'], datagrams: 1 }));
  expect(new Set(lossy.map(({ toServer }) => toServer.join()))).toEqual(new Set(['', 'pass', 'lose']));
});

it('applies old options of simulations, explorations and jobs', async () => {
  const { verdicts, outcome } = await judgeTexts(
    `import { Node } from 'harness/student';
    export class Subject extends Node { onStart() {} onMessage() {} }`,
    `import { expect, exploration, explore, labTest, property, schedules, simulate } from 'harness/author';
    const run = (mostSteps) => () => simulate({ nodes: 3, mostSteps, node: (student, env) => new student.Subject(env) }).start();
    const search = (more) => exploration((student) => explore({ nodes: 2, network: { kind: 'unordered', duplicates: false }, make: (env) => new student.Subject(env), fewest: 2, ...more }));
    labTest('few-steps', run(1));
    labTest('enough-steps', run(9));
    labTest('few-worlds', search({}));
    labTest('crashes', search({ crashes: { most: 1 } }));
    labTest('calm', property([schedules({ nodes: [1, 2], faults: [], calmWithin: 9 })], (_, one) => expect(one.calmAt).toBe(one.stableAt)));`,
    { judge: supervise, job: { mostRuns: 3 } },
  );
  expect(verdicts).toEqual({
    'few-steps': 'fail',
    'enough-steps': 'pass',
    'few-worlds': 'fail',
    crashes: 'pass',
    calm: 'pass',
  });
  expect(outcome('calm').runs).toBe(3);
  expect(outcome('few-steps').failure.story).toEqual(outcome('few-steps').failure.counterexample);
});

it('runs checks with the old names for processes and sockets', async () => {
  const { outcomes } = await judgeTexts(
    'export class Subject {}',
    `import { CALM_DATAGRAMS, expect, labTest } from 'harness/author';
    labTest('old', async (students) => {
      const process = await students.start();
      await process.run(({ kept, theirs }) => { kept.list = theirs([1]); });
      await process.run(({ kept, tell }) => tell(kept.list));
      await process.turn();
      expect(process.told()).toEqual([[1]]);
      const [client, server] = [await students.udp(), await students.udp()];
      const proxy = await students.udpProxy(server.port, { ...CALM_DATAGRAMS, toServer: ['lose', 'twice'] });
      for (const text of 'ab') await client.send(proxy.port, text);
      expect([await server.next('first'), await server.next('second')].join('')).toBe('bb');
      client.close();
    });`,
    { job: { mode: 'processes' } },
  );
  expect(outcomes.map(({ verdict, failure }) => failure?.message ?? verdict)).toEqual(['pass']);
});

it('has types for old options', async () => {
  const text = `import * as author from ${JSON.stringify(join(import.meta.dirname, '../src/author.ts'))};
    declare const make: never;
    author.simulate({ node: make, mostSteps: 1, tellsLast: 1, losesNothing: true });
    author.explore({ nodes: 1, make, network: make, crashes: { most: 1 }, fewest: 1, guard: (run) => run() });
    author.schedules({ nodes: [1, 2], faults: [], calmWithin: 1 });
    author.tcpConditions({ piece: 1 });
    author.defineLab({ id: 'lab1', title: 't', folder: 'f', files: [], given: [], exports: {}, seed: 1,
      parts: [{ id: 'a', title: 't', checks: [{ id: 'b', title: 't', points: 1, hint: 'h' }] }] });
    author.simulate({ node: make, neverAnOption: 1 });`;
  const folder = mkdtempSync(join(tmpdir(), 'old-options-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'old.ts'), text);
  const errors = await checkTypes({ folder, files: [{ path: 'old.ts', text }], outside: [] }, { node: true });
  expect(errors).toMatchObject([{ line: 9 }]);
});

it('rejects a listed check that no file declares', () => {
  const manifest = { parts: [{ id: 'a', checks: [{ id: 'lost', title: 't', points: 1, hint: 'h' }] }] };
  const file = { name: 'checks', code: '', hidden: false, listed: listedChecks(manifest) };
  expect(() => expectedChecks(manifest, [], [file], author)).toThrow('check lost is in the manifest');
});

it('reports only the first edit of a given file', async () => {
  const given = new Map([['a.ts', 'Date.now();\n1 + 2;']]);
  const errorsOf = async (text) => (await inspectStructure([{ path: 'a.ts', text }], { given })).errors;
  expect(await errorsOf('Date.now();\r\n1 + 2;')).toEqual([]);
  expect(await errorsOf('Date.now();\n1 + 3;')).toMatchObject([{ rule: 'given', line: 2, column: 5 }]);
});

it('numbers the causal past from 1', () => {
  const event = { type: 'deliver', from: 0, message: { type: 'ping' } };
  const all = [0, 1].map((node) => ({ step: node + 1, node, event, clock: [1 - node, node] }));
  const { steps } = causalPast({ nodes: [0, 1], steps: all }, 2);
  expect([steps[0].step, ...steps.map(tellStep)]).toEqual([1, 'node 1 gets ping from 0']);
});

it('gives no verdict to a lab of release 10 that reads events where it gets operations', async () => {
  const { verdicts, outcome } = await judgeTexts(
    `import { Node } from 'harness/student';
    export class Subject extends Node { onRequest() {} }`,
    `import { exploration, explore, labTest, linearizability, register, simulate } from 'harness/author';
    const { observer } = linearizability({ model: register, call: (input) => ({ clientSeq: 1, input }), answer: () => undefined });
    const next = (facts, step) => observer.next(facts, step).filter(({ type }) => type === 'call');
    const guarantees = [{ id: 'own', title: 'Own', kind: 'safety', observer: { name: 'calls', start: [], next }, holds: () => true }];
    const request = { type: 'read' };
    labTest('run', () => {
      const run = simulate({ nodes: 1, node: (student, env) => new student.Subject(env), guarantees });
      run.start();
      run.request(100, 0, request);
      run.runFor(10);
    });
    labTest('search', exploration((student) => explore({
      nodes: 1, network: { kind: 'unordered', duplicates: false }, make: (env) => new student.Subject(env), guarantees,
      events: [{ node: 0, client: 100, request }],
    })));`,
  );
  expect(verdicts).toEqual({ run: 'inconclusive', search: 'inconclusive' });
  for (const id of ['run', 'search']) expect(outcome(id).reason).toContain('linearizabilityOfEvents()');
});
