import type { Message, RunView, ShownLog } from 'harness/author';
import { clientOf } from '../../../bank-common/clients.ts';
import { formatEntry } from '../../../bank-common/format-order.ts';
import { fieldsOf } from '../../../bank-common/values.ts';
import { type AppendEntries, isCount, type RaftMessage, toRaftMessage, toValue } from '../interface.ts';

const APPLIED = ', applied';
const REPLACED = 'applied, then appended';

/** Clients and logs in pictures. A log shows what its replica has sent, confirmed and applied, so it fits every design. */
export const RAFT_VIEW: RunView = {
  logWords: { open: 'appended', final: 'applied', slot: 'index' },
  clientOf,
  isProgress: (indication) => fieldsOf(indication).type === 'apply',

  updateLog({ event, effects }, log) {
    if (event.type === 'crash') markStale(log);
    const sent = effects.flatMap((effect) => (effect.type === 'send' ? (parse(effect.message) ?? []) : []));
    const received = event.type === 'deliver' ? parse(event.message) : undefined;
    const reply = sent.find((message) => message.type === 'append-reply');
    const hasStored = effects.some(({ type }) => type === 'put');
    // A replica may store entries now, and confirm them later.
    const isAccepted = reply?.success ?? hasStored;
    if (received?.type === 'append-entries' && isAccepted) addEntries(log, received, reply !== undefined);
    if (received?.type === 'append-entries' && isAccepted && hasStored) doubtNewerEntries(log, received);
    for (const message of sent) {
      if (message.type === 'append-entries') addEntries(log, message, true);
      if (message.type === 'append-reply' && message.success) confirm(log, message.matchIndex, message.term);
      if (message.type !== 'request-vote') continue;
      deleteFrom(log, message.lastLogIndex + 1);
      confirm(log, message.lastLogIndex, message.lastLogTerm);
    }
    for (const effect of effects) {
      const { type, index, command } = fieldsOf(effect.type === 'emit' && effect.indication);
      if (!isCount(index)) continue;
      if (type === 'restore') log.setSnapshot(index);
      if (type === 'apply') addApplied(log, index, formatEntry(toValue(command)));
    }
  },
};

function parse(message: unknown): RaftMessage | undefined {
  return toRaftMessage(fieldsOf(message) as Message);
}

/** Only its later steps show what a replica remembers. It applies its entries again. */
function markStale(log: ShownLog): void {
  log.setSnapshot(0);
  for (const [index, { text, note }] of log.entries)
    log.set(index, { text, note: note.replace(APPLIED, ''), state: 'stale' });
}

/** A late message brings nothing to store. So a replica that writes to its disk may have cut off what the same leader sent later. */
function doubtNewerEntries(log: ShownLog, { term, prevLogIndex, entries }: AppendEntries): void {
  for (const [index, entry] of log.entries)
    if (index > prevLogIndex + entries.length && entry.note === `term ${term}`)
      log.set(index, { ...entry, state: 'stale' });
}

/** A replica that still has a stale entry also has those before it. */
function confirm(log: ShownLog, last: number, term: number): void {
  const known = log.entries.get(last);
  if (known?.state !== 'stale' || known.note !== `term ${term}`) return;
  for (const [index, entry] of log.entries)
    if (index <= last && entry.state === 'stale') log.set(index, { ...entry, state: 'open' });
}

/** New entries are stale until their replica confirms them. */
function addEntries(
  log: ShownLog,
  { prevLogIndex, prevLogTerm, entries }: AppendEntries,
  isConfirmed: boolean,
): void {
  if (isConfirmed) confirm(log, prevLogIndex, prevLogTerm);
  let index = prevLogIndex;
  for (const { term, command } of entries) {
    index++;
    const [text, note] = [formatEntry(toValue(command)), `term ${term}`];
    const known = log.entries.get(index);
    if (!isConfirmed && (known?.state === 'final' || known?.note === note)) continue;
    if (known?.state === 'final') {
      if (known.text === text && !known.note.startsWith(REPLACED)) continue;
      // The lane goes on with the new entry, and the log with the applied one.
      log.set(index, { text, note, state: 'open' });
      log.set(index, { ...known, note: `${REPLACED} ${text} of ${note}` });
      continue;
    }
    if (known !== undefined && known.note !== note) deleteFrom(log, index);
    log.set(index, { text, note, state: isConfirmed ? 'open' : 'stale' });
  }
}

function addApplied(log: ShownLog, index: number, text: string): void {
  const known = log.entries.get(index);
  if (known?.state !== 'final')
    log.set(index, {
      text,
      note: known?.text === text ? known.note + APPLIED : 'applied',
      state: 'final',
    });
}

function deleteFrom(log: ShownLog, first: number): void {
  for (const [index, { state }] of [...log.entries])
    if (index >= first && state !== 'final') log.delete(index);
}
