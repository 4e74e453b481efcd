import { expect, it } from 'vitest';
import { simulate } from '../../src/checks/simulate.ts';
import { TimedSession } from '../../src/interactive/timed-session.ts';
import { Node } from '../../src/node/node.ts';
import { Subject } from '../../src/run/subject.ts';

/** Node 0 pings node 1 at each tick, which throws at the third ping. */
class Pinger extends Node {
  count = 0;
  override onStart() {
    if (this.env.id === 0) this.env.setTimer('tick', 100);
  }
  override onTimer() {
    this.env.send(1, { type: 'ping', time: this.env.now() });
    this.env.setTimer('tick', 100);
  }
  override onMessage() {
    if (++this.count === 3) throw new Error('three');
  }
}

function open() {
  const body = () => {
    const run = simulate({ nodes: 2, node: (_student, env) => new Pinger(env) });
    run.start();
    run.runFor(250);
    run.isolate(1);
    run.runFor(100);
    run.expectNow('Progress', () => 'the third ping is missing');
  };
  const subject = new Subject(() => ({}), {}, 'simulated');
  return TimedSession.open(body, subject, { values: [], lost: [], stopAtViolation: false });
}

const ping = (type, time) => ({ type, from: 0, to: 1, message: { type: 'ping', time } });
const TICK = { type: 'timer', node: 0, name: 'tick' } as const;

it('starts at the failure of a timed run, and steps through it', async () => {
  const session = await open();
  const end = await session.view((await session.walk([])).at);
  expect(end).toMatchObject({ isViolated: true, report: { property: 'Progress' } });
  expect(end.positions.map(({ step }) => step)).toEqual([1, 2, 3, 4, 5, 6, 8]);
  const third = await session.view(2);
  expect(third).toMatchObject({ isViolated: false, next: 3, position: { inFlight: [{ to: 1, count: 1 }] } });
  expect(third.report.run.trace.steps).toHaveLength(3);
});

it('goes on from an earlier step with other events', async () => {
  const session = await open();
  const deliver = ping('deliver', 100);
  const { at } = await session.walk([ping('duplicate', 100), deliver, deliver, TICK], 3);
  const view = await session.view(at);
  expect(view.position.nodes[1].state.count).toBe('2');
  expect(view.position.inFlight).toMatchObject([{ message: { time: 200 } }]);
  expect((await session.view(await session.choose(at, ping('drop', 200)))).position.inFlight).toEqual([]);
  expect((await session.view(await session.choose(at, ping('deliver', 200)))).hasThrown).toBe(true);
  await expect(session.choose(at, deliver)).rejects.toThrow('is not possible here');
  expect((await session.view(2)).next).toBe(3);
});

it("ends the check's faults and expectations at the first choice", async () => {
  const session = await open();
  const view = await session.view((await session.walk([TICK])).at);
  expect(view).toMatchObject({ isViolated: false, position: { inFlight: [{ to: 1 }] } });
});
