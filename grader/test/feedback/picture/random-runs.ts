import fc from 'fast-check';
import { formatMessage } from 'harness/trace';
import { type Draft, run, send } from '../viewer/runs.ts';

const NODES = [0, 1, 2];

const move = fc.record({
  kind: fc.constantFrom('deliver', 'deliver', 'deliver', 'timer', 'crash'),
  pick: fc.nat(5),
  value: fc.constantFrom('"tea"', '"rum"'),
  fates: fc.array(fc.constantFrom('sent', 'sent', 'lost'), { maxLength: 3 }),
  votes: fc.boolean(),
  key: fc.constantFrom(undefined, undefined, {}, { note: 'wrong step', isBlamed: true, isWrong: true }),
});

/** Three nodes that send, vote and crash at random. Their lab doesn't mark what a crash may lose. */
export const runs = fc.array(move, { minLength: 1, maxLength: 30, size: 'max' }).map((moves) => {
  const [flying, logChanges, ranges] = [[], [], []];
  const down = new Set();
  const drafts = moves.map(({ kind, pick, value, fates, votes }, i): Draft => {
    const [arriving] = kind === 'deliver' ? flying.splice(pick % flying.length, 1) : [];
    const node = arriving?.to ?? pick % NODES.length;
    ranges.push(logChanges.length);
    if (down.delete(node)) return { node, event: { type: 'start', again: true } };
    if (kind === 'crash') {
      down.add(node);
      return { node, event: { type: 'crash', lost: [] } };
    }
    if (votes) logChanges.push({ node, slot: 1, entry: { text: value, note: '', state: 'open' } });
    const message = { type: 'vote', value: JSON.parse(value) };
    for (const [to, fate] of fates.entries())
      if (fate === 'sent') flying.push({ to, event: { type: 'deliver', from: node, message, send: i + 1 } });
    const effects = fates.map((fate, to) => send(to, message, fate));
    return { node, event: arriving?.event ?? { type: 'timer', name: '界 tick' }, effects };
  });
  const trace = run(drafts, { nodes: NODES, logChanges });
  const steps = trace.steps.map((one, i) => ({
    ...one,
    logRange: [ranges[i], ranges[i + 1] ?? logChanges.length],
  }));
  const keys = moves.flatMap(({ key }, i) => (key ? { ...key, step: i + 1 } : []));
  return { trace: { ...trace, steps }, keys, format: formatMessage };
});
