/** Labs run without a type check, so the harness itself refuses an option that it doesn't have. */
import { expect, it } from 'vitest';
import { datagramConditions, defineLab, schedules, tcpConditions } from '../../src/author.ts';
import { judgeTexts } from './judge-texts.ts';

const SUBJECT = `import { Node } from 'harness/student';
export class Subject extends Node { onStart() {} onMessage() {} }`;
const LAB = { id: 'lab1', title: 't', folder: 'lab1-a', files: ['*.ts'], exports: {}, seed: 1 };

const reasonsOf = ({ outcomes }) =>
  Object.fromEntries(
    outcomes.map(({ id, verdict, reason }) => [
      id,
      verdict === 'inconclusive' ? reason.split('.')[0] : verdict,
    ]),
  );

it.each([
  ['calmWithin', () => schedules({ nodes: [1, 2], faults: [], stableWithin: 9, calmWithin: 9 })],
  ['piece', () => tcpConditions({ piece: 3 })],
  ['fates', () => datagramConditions({ fates: ['drop'] })],
  ['checks', () => defineLab({ ...LAB, parts: [{ id: 'a', title: 't', checks: [] }] })],
])('refuses `%s` when the lab is loaded', (name, call) => {
  expect(call).toThrow(name);
});

it('gives no verdict for a run or a search with an unknown option', async () => {
  const judged = await judgeTexts(
    SUBJECT,
    `import { exploration, explore, fc, labTest, reach, schedules, simulate } from 'harness/author';
    const run = (more) => () => simulate({ nodes: 3, node: (student, env) => new student.Subject(env), ...more }).start();
    const [schedule] = fc.sample(schedules({ nodes: [1, 2], faults: [], stableWithin: 9 }), { seed: 1 });
    const setup = (student) => ({ nodes: 2, network: { kind: 'unordered', duplicates: false }, make: (env) => new student.Subject(env) });
    const search = (more) => exploration((student) => explore({ ...setup(student), ...more }));
    labTest('known-run', run({ schedule, maxSteps: 9 }));
    labTest('known-search', search({ crashes: { max: 1 } }));
    labTest('run', run({ mostSteps: 1 }));
    labTest('schedule', run({ schedule: { ...schedule, calmAt: 1 } }));
    labTest('fault', run({ schedule: { ...schedule, faults: [{ type: 'isolate', at: 0, for: 1, node: 0, way: 'in' }] } }));
    labTest('search', search({ fewest: 2 }));
    labTest('crashes', search({ crashes: { most: 1 } }));
    labTest('stage', exploration((student) => reach({ name: 'any', holds: () => true }, setup(student)).explore({ guard() {} })));`,
  );
  expect(reasonsOf(judged)).toEqual({
    'known-run': 'pass',
    'known-search': 'pass',
    run: 'Unknown option `mostSteps` of `simulate`',
    schedule: 'Unknown option `calmAt` of a schedule',
    fault: 'Unknown option `way` of a fault',
    search: 'Unknown option `fewest` of an exploration',
    crashes: 'Unknown option `most` of `crashes`',
    stage: 'Unknown option `guard` of an exploration',
  });
});

it('gives no verdict for an unknown fate of a datagram', async () => {
  const judged = await judgeTexts(
    'export class Subject {}',
    `import { labTest } from 'harness/author';
    labTest('proxy', async (students) => {
      await students.udpProxy((await students.udp()).port, { toServer: ['lose'], toClient: [], latency: 0 });
    });`,
    { job: { mode: 'processes' } },
  );
  expect(reasonsOf(judged)).toEqual({ proxy: 'Unknown fate `lose` of `udpProxy`' });
});

it('gives no verdict for a guarantee that takes operations for events', async () => {
  const judged = await judgeTexts(
    `import { Node } from 'harness/student';
    export class Subject extends Node { onStart() {} onMessage() {} onRequest() {} }`,
    `import { exploration, explore, labTest, linearizability, register, simulate } from 'harness/author';
    const order = linearizability({ model: register, call: () => ({ clientSeq: 1, input: { type: 'read' } }), answer: () => undefined });
    const sharing = (holds) => [order, { id: 'own', title: 'Own', kind: 'safety', observer: order.observer, holds }];
    const run = (holds) => () => {
      const run = simulate({ nodes: [1], node: (student, env) => new student.Subject(env), guarantees: sharing(holds) });
      run.start();
      run.request(101, 1, { type: 'read' });
      run.runFor(10);
    };
    const search = (holds) => exploration((student) => explore({
      nodes: 2,
      network: { kind: 'unordered', duplicates: false },
      make: (env) => new student.Subject(env),
      events: [{ node: 1, client: 101, request: { type: 'read' } }],
      guarantees: sharing(holds),
    }));
    const byInput = (facts) => facts.every(({ input }) => input.type === 'read') || 'wrong';
    const byType = (facts) => facts.every(({ type }) => type !== 'call') || 'wrong';
    labTest('run-of-operations', run(byInput));
    labTest('search-of-operations', search(byInput));
    labTest('run', run(byType));
    labTest('search', search(byType));`,
  );
  const refusal = 'The facts of `linearizability()` are operations, which have no `type`';
  expect(reasonsOf(judged)).toEqual({
    'run-of-operations': 'pass',
    'search-of-operations': 'pass',
    run: refusal,
    search: refusal,
  });
});
