import { beforeAll, describe, expect, it } from 'vitest';
import { lockRealm } from '../../src/load/realm.ts';
import { encodeState } from '../../src/node/state/encode.ts';

/** The judge evaluates submissions like this: with hardened classes, frozen prototypes and an `env` of the harness. */
const SUBMISSION = `
  class Detector {
    suspected = new Set([3, 2]);
    observers = [];
    toString = 'a field with the name of an inherited method';
    subscribe(observer) { this.observers.push(observer); }
    suspect(node) { this.suspected.add(node); for (const o of this.observers) o.onSuspect(node); }
  }
  class Leader {
    notices = [];
    timers = new Map([['heartbeat', 100]]);
    constructor(env) {
      this.env = env;
      this.detector = new Detector();
      this.detector.subscribe(this);
    }
    onSuspect(node) { this.notices.push(node); }
  }
  class Late { at = new Date(0); }
  class Backlog extends Map {}
  ({ Leader, Late, Backlog, iterator: () => [1].values(), wrong: () => new TypeError('a') })
`;

interface Leader {
  readonly env: object;
  readonly notices: number[];
  readonly detector: { suspect(node: number): void; readonly suspected: Set<number> };
}

interface Submission {
  readonly Leader: new (env: object) => Leader;
  readonly Late: new () => object;
  readonly Backlog: new () => object;
  iterator(): object;
  wrong(): object;
}

describe('node states from a Compartment in a locked realm', () => {
  let submission: Submission;
  beforeAll(() => {
    lockRealm({ promises: false });
    submission = harden(new Compartment().evaluate(SUBMISSION));
  });

  it('are encoded like other states', () => {
    const env = harden({ id: 1 });
    expect(encodeState(new submission.Leader(env), new Set([env]), { order: 'sorted' })).toBe(
      'C0:6:Leader{8:detectorC0:8:Detector{9:observers[@0;]9:suspected<2;3;>' +
        '8:toString"44:a field with the name of an inherited method}3:env$0;7:notices[]' +
        '6:timers("9:heartbeat100;)}',
    );
  });

  it('can hold built-in objects and functions', () => {
    const states: [object, string][] = [
      [new submission.Late(), 'C0:4:Late{2:atO6:a Date{|}}'],
      [new submission.Backlog(), 'O32:an instance of a subclass of Map{|}'],
      [submission.iterator(), 'O11:an iterator{|}'],
      [submission.wrong(), 'O11:a TypeError{}'],
      [submission.Leader, 'F0:6:Leader'],
    ];
    for (const [state, text] of states) expect(encodeState(state, new Set())).toBe(text);
  });
});
