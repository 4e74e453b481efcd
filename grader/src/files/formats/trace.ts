import type { NetworkChange } from 'harness/trace';
import { each, isFields, rename, update } from './fields.ts';

/** Version 1 stored changes of the network as these sentences. `#` stands for a number. */
const SENTENCES = new Map<string, (a: number, b: number, c: number) => NetworkChange>([
  ['the link from # to # is cut', (from, to) => ({ type: 'cut', from, to })],
  ['node # is cut off', (node) => ({ type: 'isolate', node, direction: 'both' })],
  ['nothing reaches node #', (node) => ({ type: 'isolate', node, direction: 'in' })],
  ['nothing of node # reaches others', (node) => ({ type: 'isolate', node, direction: 'out' })],
  ['two halves, and only node # reaches both', (node) => ({ type: 'bridge', node })],
  ['each node reaches its two neighbours only', () => ({ type: 'ring' })],
  ['messages from # to # take # ms longer', (from, to, ms) => ({ type: 'slow', from, to, ms })],
  ['nothing is lost any more', () => ({ type: 'deliverAll' })],
  ['a message from # to # is there twice', (from, to) => ({ type: 'duplicate', from, to })],
  ['all links are whole again', () => ({ type: 'heal' })],
  ['the network is calm from now on', () => ({ type: 'stable' })],
]);
const NUMBER = /-?\d+(?:\.\d+)?/g;

function numbersIn(text: string): number[] {
  return (text.match(NUMBER) ?? []).map(Number);
}

function parseChange(text: string): NetworkChange {
  if (/^partition [\d |]*$/.test(text)) return { type: 'partition', groups: text.split('|').map(numbersIn) };
  const messages = /^from now on (.*) is lost$/s.exec(text)?.[1];
  if (messages !== undefined) return { type: 'drop', messages };
  const [a = 0, b = 0, c = 0] = numbersIn(text);
  return SENTENCES.get(text.replace(NUMBER, '#'))?.(a, b, c) ?? { type: 'other', text };
}

/** Converts a trace of any version. */
export function upgradeTrace(trace: unknown): unknown {
  const slowLinks: Extract<NetworkChange, { type: 'slow' }>[] = [];
  const parseEvent = (what: string): { change: NetworkChange; isOver?: true } => {
    if (what.startsWith('over: ')) return { change: parseChange(what.slice('over: '.length)), isOver: true };
    if (what.replace(NUMBER, '#') === 'messages from # to # are as fast as before') {
      // Only the start of the fault names the delay. A shortened trace may lack it.
      const [from, to] = numbersIn(what);
      const index = slowLinks.findIndex((link) => link.from === from && link.to === to);
      const [change] = index < 0 ? [] : slowLinks.splice(index, 1);
      if (change !== undefined) return { change, isOver: true };
    }
    const change = parseChange(what);
    if (change.type === 'slow') slowLinks.push(change);
    return { change };
  };
  const event = (json: unknown): unknown => {
    if (!isFields(json)) return json;
    const { what, ...rest } = json;
    return typeof what === 'string' ? { ...parseEvent(what), ...rest } : json;
  };
  return update(trace, { steps: each((step) => update(rename(step, { inside: 'details' }), { event })) });
}
