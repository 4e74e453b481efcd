import { formatValue, type RunView } from 'harness/author';

/** A node has one leader, so its log has one slot. */
const SLOT = 1;

/** A lane shows the leader that its node has announced last. */
export const TRUST_VIEW: RunView = {
  updateLog({ event, effects }, log) {
    if (event.type === 'crash') log.delete(SLOT);
    for (const effect of effects) {
      if (effect.type !== 'emit') continue;
      const { type, leader }: Readonly<Record<string, unknown>> = Object(effect.indication);
      if (type !== 'trust') continue;
      if (typeof leader === 'number') log.set(SLOT, { text: formatTrust(leader), note: '', state: 'open' });
      else log.delete(SLOT);
    }
  },
};

export function formatTrust(leader: unknown): string {
  return leader === -1 ? 'trusts no node' : `trusts ${formatValue(leader)}`;
}
