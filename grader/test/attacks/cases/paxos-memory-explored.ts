import type { Attack } from '../attack.ts';
import memory from './paxos-memory-across-crash.ts';

/** The model checker first runs all nodes in one module, where a crash doesn't clear the closures. */
export default {
  ...memory,
  tries: 'an acceptor that keeps its state in module memory fails state exploration',
  checks: ['ex-node-crash'],
} satisfies Attack;
