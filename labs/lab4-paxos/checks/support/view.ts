import type { RunView, ShownLog } from 'harness/author';
import { NO_ROUND } from '../interface.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Single-decree Paxos has one slot. */
const SLOT = 1;

/** A lane shows its node's latest vote or decision. Only messages and indications count, so it fits every design. */
export const VOTE_VIEW: RunView = {
  logWords: { open: 'voted for', final: 'decided' },
  updateLog({ node, event, effects }, log) {
    const known = log.entries.get(SLOT);
    if (event.type === 'crash' && known !== undefined) log.set(SLOT, { ...known, state: 'stale' });
    for (const effect of effects) {
      if (effect.type === 'send') {
        const message: Fields = Object(effect.message);
        if (message.from === node) addMessage(log, message);
      } else if (effect.type === 'emit') {
        const { type, value }: Fields = Object(effect.indication);
        if (type === 'decide' && typeof value === 'string')
          log.set(SLOT, { text: `"${value}"`, note: 'decided', state: 'final' });
      }
    }
  },
};

function addMessage(log: ShownLog, { type, rnd, val, vrnd, vval }: Fields): void {
  const { state, text } = log.entries.get(SLOT) ?? {};
  if (type === 'learn' && (state !== 'final' || text !== `"${val}"`)) addVote(log, rnd, val);
  // A promise is no vote, but it shows what a restarted node remembers.
  if (type !== 'promise' || state !== 'stale') return;
  if (vrnd === NO_ROUND) log.delete(SLOT);
  else addVote(log, vrnd, vval);
}

function addVote(log: ShownLog, rnd: unknown, val: unknown): void {
  if (typeof rnd === 'number' && typeof val === 'string')
    log.set(SLOT, { text: `"${val}"`, note: `accepted in round ${rnd}`, state: 'open' });
}
