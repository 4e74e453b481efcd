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
        const { type, from, slot, rnd, val, slots } = fieldsOf(effect.message);
        if (from !== node) continue;
        if (type === 'learn') addVote(log, slot, rnd, val);
        if (type === 'promise' && Array.isArray(slots))
          for (const vote of slots.map(fieldsOf)) {
            // A reported vote can be older than the execution.
            const isExecuted = typeof vote.slot === 'number' && log.entries.get(vote.slot)?.state === 'final';
            if (!isExecuted) addVote(log, vote.slot, vote.vrnd, vote.vval);
          }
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

function addVote(log: ShownLog, slot: unknown, rnd: unknown, val: unknown): void {
  if (typeof slot !== 'number' || typeof rnd !== 'number') return;
  const text = formatEntry(val);
  const known = log.entries.get(slot);
  if (known?.state === 'final' && known.text === text && !known.note.startsWith(VOTED_AGAIN)) return;
  log.set(slot, { text, note: `accepted in round ${rnd}`, state: 'open' });
  // The lane goes on with the vote, and the log with what was executed.
  if (known?.state === 'final') log.set(slot, { ...known, note: `${VOTED_AGAIN} ${text} in round ${rnd}` });
}

/** Only its later steps show what a replica remembers. */
function markStale(log: ShownLog): void {
  log.setSnapshot(0);
  for (const [slot, { text, note, state }] of log.entries)
    if (state !== 'stale') log.set(slot, { text, note: `${note}, then crashed`, state: 'stale' });
}
