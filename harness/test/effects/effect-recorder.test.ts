import { describe, expect, it } from 'vitest';
import type { Effect } from '../../src/node/effect.ts';
import { EffectRecorder, type World } from '../../src/node/effect-recorder.ts';
import { EnvError } from '../../src/node/env-error.ts';
import { MessageError } from '../../src/node/message.ts';
import type { Env, Message, Value } from '../../src/node/node.ts';

const ping: Message = { type: 'ping' };

function createRecorder(world: Partial<World> = {}): EffectRecorder {
  return new EffectRecorder({
    id: 2,
    nodes: [3, 1, 2],
    now: () => 40,
    random: () => 0.25,
    stored: () => undefined,
    ...world,
  });
}

function effectsOf(handler: (env: Env) => void, world: Partial<World> = {}): readonly Effect[] {
  const recorder = createRecorder(world);
  return recorder.invoke(() => handler(recorder.env));
}

describe('a handler', () => {
  it('returns its effects in order, with one send to each node for a broadcast', () => {
    const effects = effectsOf((env) => {
      env.setTimer('heartbeat', 100);
      env.storage.put('round', 3);
      env.storage.sync();
      env.broadcast(ping);
      env.cancelTimer('heartbeat');
      env.send(3, ping);
      env.emit({ type: 'trust', leader: 1 });
    });
    expect(effects).toEqual([
      { type: 'setTimer', name: 'heartbeat', ms: 100 },
      { type: 'put', key: 'round', value: 3 },
      { type: 'sync' },
      { type: 'send', to: 1, message: ping },
      { type: 'send', to: 2, message: ping },
      { type: 'send', to: 3, message: ping },
      { type: 'cancelTimer', name: 'heartbeat' },
      { type: 'send', to: 3, message: ping },
      { type: 'emit', indication: { type: 'trust', leader: 1 } },
    ]);
  });

  it('sends and stores copies, so later changes have no effect', () => {
    const message = { type: 'log', entries: ['a'] };
    const effects = effectsOf((env) => {
      env.send(1, message);
      env.storage.put('entries', message.entries);
      message.entries.push('b');
    });
    expect(effects).toEqual([
      { type: 'send', to: 1, message: { type: 'log', entries: ['a'] } },
      { type: 'put', key: 'entries', value: ['a'] },
    ]);
  });

  it('reads its own puts, and stored values otherwise', () => {
    const stored = new Map<string, Value>([
      ['round', 1],
      ['value', 'a'],
    ]);
    const recorder = createRecorder({ stored: (key) => stored.get(key) });
    const read: Value[] = [];
    recorder.invoke(() => {
      recorder.env.storage.put('round', 2);
      recorder.env.storage.put('value', undefined);
      read.push(
        recorder.env.storage.get('round'),
        recorder.env.storage.get('value'),
        recorder.env.storage.get('other'),
      );
    });
    recorder.invoke(() => read.push(recorder.env.storage.get('round'), recorder.env.storage.get('value')));
    expect(read).toEqual([2, undefined, undefined, 1, 'a']);
  });

  it('reads its own put as a frozen copy', () => {
    const log = ['a'];
    effectsOf((env) => {
      env.storage.put('log', log);
      log.push('b');
      expect(env.storage.get('log')).toEqual(['a']);
      expect(Object.isFrozen(env.storage.get('log'))).toBe(true);
    });
  });

  it('can read its id, all nodes in ascending order, the time and random numbers', () => {
    effectsOf((env) => {
      expect([env.id, env.nodes, env.now(), env.random()]).toEqual([2, [1, 2, 3], 40, 0.25]);
    });
  });

  it('rounds the delay of a timer up', () => {
    const effects = effectsOf((env) => {
      for (const ms of [0, -0, 0.1, 5, 2 ** 31 - 1]) env.setTimer('t', ms);
    });
    expect(effects.map((e) => (e.type === 'setTimer' ? e.ms : e))).toEqual([0, 0, 1, 5, 2_147_483_647]);
  });

  it('starts without effects, even after a handler that threw', () => {
    const recorder = createRecorder();
    const attempt = () =>
      recorder.invoke(() => {
        recorder.env.storage.put('round', 1);
        recorder.env.send(1, ping);
        throw new Error('oops');
      });
    expect(attempt).toThrow('oops');
    expect(recorder.invoke(() => expect(recorder.env.storage.get('round')).toBeUndefined())).toEqual([]);
  });

  it('can’t run inside another one', () => {
    const recorder = createRecorder();
    expect(() => recorder.invoke(() => void recorder.invoke(() => {}))).toThrow(
      'a handler of node 2 is running',
    );
  });
});

describe('env rejects', () => {
  const CALLS: [string, (env: Env) => unknown][] = [
    ['env.send()', (env) => env.send(1, ping)],
    ['env.broadcast()', (env) => env.broadcast(ping)],
    ['env.setTimer()', (env) => env.setTimer('t', 1)],
    ['env.cancelTimer()', (env) => env.cancelTimer('t')],
    ['env.emit()', (env) => env.emit(ping)],
    ['env.storage.get()', (env) => env.storage.get('k')],
    ['env.storage.put()', (env) => env.storage.put('k', 1)],
    ['env.storage.sync()', (env) => env.storage.sync()],
    ['env.now()', (env) => env.now()],
    ['env.random()', (env) => env.random()],
  ];
  const errorOf = (attempt: () => unknown): EnvError => {
    try {
      attempt();
    } catch (error) {
      if (error instanceof EnvError) return error;
      throw error;
    }
    throw new Error('no error');
  };

  it.each(CALLS)('%s outside a handler', (call, use) => {
    const recorder = createRecorder();
    const check = () => {
      const { call: rejected, rule } = errorOf(() => use(recorder.env));
      expect([rejected, rule]).toEqual([call, 'a node may use its env only while one of its handlers runs.']);
    };
    check();
    recorder.invoke(() => use(recorder.env));
    check();
    expect(() => recorder.invoke(fail)).toThrow('oops');
    check();
  });

  it.each(CALLS.slice(0, 8).filter(([call]) => call !== 'env.storage.get()'))(
    '%s beyond the maximum number of effects',
    (call, use) => {
      const attempt = () =>
        effectsOf(
          (env) => {
            for (let i = 0; i < 5; i++) env.cancelTimer('t');
            use(env);
          },
          { maxEffects: () => 5 },
        );
      expect(errorOf(attempt)).toMatchObject({ call, rule: expect.stringContaining('at most 5 effects') });
    },
  );

  it('a broadcast that would exceed the maximum number of effects', () => {
    const attempt = () =>
      effectsOf(
        (env) => {
          env.send(1, ping);
          env.broadcast(ping);
        },
        { maxEffects: () => 3 },
      );
    expect(errorOf(attempt).call).toBe('env.broadcast()');
  });

  it('an invalid call even if the handler catches the error, but not in the next handler', () => {
    const recorder = createRecorder();
    const caught = () =>
      recorder.invoke(() => {
        try {
          recorder.env.send(7, ping);
        } catch {
          recorder.env.send(1, ping);
        }
      });
    expect(caught).toThrow('there is no node 7');
    expect(recorder.invoke(() => recorder.env.send(1, ping))).toEqual([
      { type: 'send', to: 1, message: ping },
    ]);
  });

  it('more than 10,000 effects', () => {
    const cancel = (times: number) => (env: Env) => {
      for (let i = 0; i < times; i++) env.cancelTimer('t');
    };
    expect(effectsOf(cancel(10_000))).toHaveLength(10_000);
    expect(() => effectsOf(cancel(10_001))).toThrow(/at most 10000 effects/);
  });

  it('unknown nodes', () => {
    expect(() => effectsOf((env) => env.send({ to: 1 } as never, ping))).toThrow(
      'must be a node id, not {to: 1}.',
    );
    expect(() => effectsOf((env) => env.send(7, ping))).toThrow(
      'env.send(): there is no node 7. Send to one of env.nodes: 1, 2, 3.',
    );
    expect(() => effectsOf((env) => env.send('1' as unknown as number, ping))).toThrow(
      /there is no node "1"/,
    );
  });

  it.each([Number.NaN, -1, -0.5, Number.POSITIVE_INFINITY, 2 ** 31, '5', undefined])(
    'a timer of %s ms',
    (ms) => {
      expect(() => effectsOf((env) => env.setTimer('t', ms as number))).toThrow(
        /the timer "t" can't wait .* ms/,
      );
    },
  );

  it('names and keys that aren’t strings', () => {
    const invalid = 1 as unknown as string;
    const uses: [string, (env: Env) => void][] = [
      ['env.setTimer(): the name', (env) => env.setTimer(invalid, 1)],
      ['env.cancelTimer(): the name', (env) => env.cancelTimer(invalid)],
      ['env.storage.get(): the key', (env) => env.storage.get(invalid)],
      ['env.storage.put(): the key', (env) => env.storage.put(invalid, 1)],
    ];
    for (const [start, use] of uses)
      expect(() => effectsOf(use)).toThrow(`${start} must be a string, not 1.`);
  });

  it('values that aren’t plain data', () => {
    const invalid = { type: 'a', m: new Map() } as unknown as Message;
    const uses: [string, (env: Env) => void][] = [
      ['message.m', (env) => env.send(1, invalid)],
      ['message.m', (env) => env.broadcast(invalid)],
      ['indication.m', (env) => env.emit(invalid)],
      ['value.m', (env) => env.storage.put('k', invalid)],
    ];
    for (const [path, use] of uses) {
      expect(() => effectsOf(use)).toThrow(MessageError);
      expect(() => effectsOf(use)).toThrow(`${path} is a Map`);
    }
  });

  it('messages, stored values and indications over 4 MiB', () => {
    const sized = (bytes: number) => ({ type: 'state', text: 'a'.repeat(bytes) });
    for (const use of [
      (env: Env, bytes: number) => env.send(1, sized(bytes)),
      (env: Env, bytes: number) => env.broadcast(sized(bytes)),
      (env: Env, bytes: number) => env.storage.put('k', sized(bytes)),
      (env: Env, bytes: number) => env.emit(sized(bytes)),
    ]) {
      expect(() => effectsOf((env) => use(env, 4 * 1024 * 1024))).toThrow(MessageError);
      expect(() => effectsOf((env) => use(env, 4_000_000))).not.toThrow();
    }
  });

  it('changes of its own fields', () => {
    const { env } = createRecorder();
    const parts = [env, env.nodes, env.storage, ...Object.values(env), ...Object.values(env.storage)];
    expect(parts).toHaveLength(16);
    for (const part of parts) expect(Object.isFrozen(part)).toBe(true);
  });
});

describe('the output of a node', () => {
  it('is recorded in order with the effects', () => {
    const recorder = createRecorder();
    const effects = recorder.invoke(() => {
      recorder.env.send(1, ping);
      expect(recorder.log('sent')).toBe(true);
      recorder.env.storage.sync();
    });
    expect(effects.map((e) => e.type)).toEqual(['send', 'log', 'sync']);
    expect(effects[1]).toEqual({ type: 'log', text: 'sent' });
  });

  it('is limited, without counting as an effect', () => {
    const recorder = createRecorder({ maxEffects: () => 2 });
    expect(recorder.log('early')).toBe(false);
    const kept: boolean[] = [];
    const effects = recorder.invoke(() => {
      for (const line of ['1', '2', '3']) kept.push(recorder.log(line));
      recorder.env.storage.sync();
      recorder.env.storage.sync();
    });
    expect(kept).toEqual([true, true, false]);
    expect(effects.map((e) => e.type)).toEqual(['log', 'log', 'sync', 'sync']);
    expect(recorder.invoke(() => recorder.log('next handler'))).toHaveLength(1);
  });
});

function fail(): never {
  throw new Error('oops');
}
