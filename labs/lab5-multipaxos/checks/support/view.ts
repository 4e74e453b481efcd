import type { RunView, ShownLog } from 'harness/author';
import { clientOf } from '../../../bank-common/clients.ts';
import { formatEntry } from '../../../bank-common/format-order.ts';
import { fieldsOf } from '../../../bank-common/values.ts';
import { ELECTION_EVENTS } from '../../../paxos-common/heartbeat-election.ts';

const VOTED_AGAIN = 'executed; accepted';

/** Clients and logs in pictures. A log shows what its replica has sent and emitted, so it fits every design. */
export const BANK_VIEW: RunView = {
  logWords: { open: 'voted for', final: 'executed' },
  clientOf,
  background: ELECTION_EVENTS,
  isProgress: (indication) => fieldsOf(indication).type === 'apply',

  updateLog({ node, event, effects }, log) {
    if (event.type === 'crash') markStale(log);
    const batches = new Map<number, unknown[]>();
    for (const effect of effects) {
      if (effect.type === 'send') {
        if (fieldsOf(effect.message).from === node) addVotesOf(effect.message, log);
      } else if (effect.type === 'emit') {
        const { type, slot, val } = fieldsOf(effect.indication);
        if (typeof slot !== 'number') continue;
        if (type === 'state') log.setSnapshot(slot);
        if (type === 'apply') batches.set(slot, [...(batches.get(slot) ?? []), val]);
      }
    }
    for (const [slot, [first, ...others]] of batches) {
      const note = others.length === 0 ? 'executed' : `executed with ${others.length} more`;
      log.set(slot, { text: formatEntry(first), note, state: 'final' });
    }
  },
};

/** Adds the vote of a learn, or the votes that a promise reports. */
function addVotesOf(message: unknown, log: ShownLog): void {
  const { type, slot, rnd, val, slots } = fieldsOf(message);
  if (type === 'learn') addVote(log, slot, rnd, val);
  if (type !== 'promise' || !Array.isArray(slots)) return;
  for (const vote of slots.map(fieldsOf)) {
    // A reported vote can be older than the execution.
    const isExecuted = typeof vote.slot === 'number' && log.entries.get(vote.slot)?.state === 'final';
    if (!isExecuted) addVote(log, vote.slot, vote.vrnd, vote.vval);
  }
}

function addVote(log: ShownLog, slot: unknown, rnd: unknown, val: unknown): void {
  if (typeof slot !== 'number' || typeof rnd !== 'number') return;
  const text = formatEntry(val);
  const known = log.entries.get(slot);
  if (known?.state === 'final' && known.text === text && !known.note.startsWith(VOTED_AGAIN)) return;
  log.set(slot, { text, note: `accepted in round ${rnd}`, state: 'open' });
  // The picture's lane shows the new vote, but the log keeps the executed entry.
  if (known?.state === 'final') log.set(slot, { ...known, note: `${VOTED_AGAIN} ${text} in round ${rnd}` });
}

/** After a crash, only a replica's later steps show which entries it still has. */
function markStale(log: ShownLog): void {
  log.setSnapshot(0);
  for (const [slot, { text, note, state }] of log.entries)
    if (state !== 'stale') log.set(slot, { text, note: `${note}, then crashed`, state: 'stale' });
}
