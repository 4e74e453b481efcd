import type { LabConsole } from '../../src/cluster/lab-console.ts';

/** The console of a made-up lab, in which all nodes believe that node 2 leads. */
export const SHOP = {
  words: {
    order: {
      parameters: { item: 'name', count: 'number' },
      example: 'tea 2',
      help: 'order something',
      request: ([item = '', count], _, seq) => ({ type: 'order', seq, cart: { item, count: Number(count) } }),
    },
  },
  answer: ({ type, seq, to }, request) => {
    if (seq !== request.seq) return undefined;
    return type === 'sold' ? { text: `sold ${seq}` } : { redirect: Number(to) };
  },
  indications: { sold: ['seq'] },
  leaderOf: () => 2,
  quorumOf: () => 2,
} satisfies LabConsole;
