/** A node has a role in a picture if it sends a message of that role there. So the label holds for the steps that a reader sees. */
import { groupsOf, nameOf, type TraceStep } from 'harness/trace';
import type { Picture } from './row.ts';
import type { MessageRoles } from './run.ts';

/** Undefined if no node has a role. */
export function rolesOf(shown: ReadonlySet<TraceStep>, roles: MessageRoles = {}): Picture['roles'] {
  const byType = new Map(Object.entries(roles));
  const messages = [...shown].flatMap(({ node, event, effects }) => [
    ...('from' in event ? [{ sender: event.from, type: nameOf(event) }] : []),
    ...effects.filter(({ type }) => type === 'send').map((one) => ({ sender: node, type: nameOf(one) })),
  ]);
  const telling = messages.filter(({ type }) => byType.has(type));
  if (telling.length === 0) return undefined;
  return Object.fromEntries(
    groupsOf(telling, ({ sender }) => `${sender}`).map((own) => [
      own[0].sender,
      [...new Set(own.map(({ type }) => byType.get(type)))].sort().join(', '),
    ]),
  );
}
