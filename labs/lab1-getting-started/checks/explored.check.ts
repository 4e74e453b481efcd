import { checksOf, type Env, exploration, explore, formatValue, observer } from 'harness/author';
import type { Lab1 } from './interface.ts';
import { pingRules } from './rules/ping-rules.ts';
import { RETRANSMIT_MS } from './support/ping-runs.ts';

const check = checksOf<Lab1>('first-node');

type Counts = Readonly<Record<string, number>>;

/** Counts how often each text was delivered, up to 2. */
const deliveries = observer<Counts>('deliveries', {}, (before, { effects }) => {
  let counts = before;
  for (const effect of effects) {
    if (effect.type !== 'emit') continue;
    const text = String(effect.indication.text);
    counts = { ...counts, [text]: Math.min(2, (counts[text] ?? 0) + 1) };
  }
  return counts;
});

const requestSend = (node: number, text: string) => ({
  name: `a client asks node ${node} to send "${text}" to node ${1 - node}`,
  node,
  client: 100 + node,
  request: { type: 'send', to: 1 - node, text },
});

check(
  'pp-explored',
  {
    title: 'No text is delivered twice, in any order of events',
    points: 2,
    requires: ['1.56'],
  },
  exploration(
    (student, depth) =>
      explore({
        nodes: 2,
        make: (env: Env) => new student.ExactlyOnceNode(env, RETRANSMIT_MS),
        network: { kind: 'unordered', duplicates: true, loses: true },
        events: [requestSend(0, 'a'), requestSend(0, 'b'), requestSend(1, 'c')],
        observers: [deliveries],
        invariants: [
          {
            name: 'No duplication',
            holds: (world) => {
              const counts = world.observed('deliveries') as Counts;
              const duplicate = Object.keys(counts).find((text) => counts[text] === 2);
              return duplicate === undefined || `${formatValue(duplicate)} was delivered twice`;
            },
          },
          {
            name: 'No creation',
            holds: (world) => {
              const texts = Object.keys(world.observed('deliveries') as Counts);
              const created = texts.find((text) => !['a', 'b', 'c'].includes(text));
              return created === undefined || `${formatValue(created)} was delivered, but no node sent it`;
            },
          },
        ],
        timers: 3,
        ...depth.within(12),
        minWorlds: 100,
      }),
    () => [pingRules('ExactlyOnceNode', RETRANSMIT_MS)],
  ),
);
