import { formatValue, type NodeId, type Scenario, type Schedule, simulate } from 'harness/author';
import type { Lab1 } from '../interface.ts';
import { type NodeClass, pingRules } from '../rules/ping-rules.ts';

/** The period of the timer in all runs, in simulated ms. */
export const RETRANSMIT_MS = 100;

/** A text that a client asked a node to send. */
export interface SentText {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly text: string;
}

export function simulateNodes(
  nodeClass: NodeClass,
  options: { readonly nodes: number } | { readonly schedule: Schedule },
): Scenario {
  return simulate<Lab1>({
    ...options,
    node: (student, env) => new student[nodeClass](env, RETRANSMIT_MS),
    monitors: [pingRules(nodeClass, RETRANSMIT_MS)],
  });
}

export function requestSend(run: Scenario, { from, to, text }: SentText): void {
  run.request(100 + from, from, { type: 'send', to, text });
}

/** Asks each node to send `count` different texts to each other node. */
export function requestAll(run: Scenario, count: number): readonly SentText[] {
  const sent = run.ids.flatMap((from) =>
    run.ids
      .filter((to) => to !== from)
      .flatMap((to) =>
        Array.from({ length: count }, (_, i) => ({ from, to, text: `${from}-${to}-${i + 1}` })),
      ),
  );
  for (const text of sent) requestSend(run, text);
  return sent;
}

/** Returns how often a text was delivered. */
export function deliveryCount(run: Scenario, { from, to, text }: SentText): number {
  return run.emitted(to, 'deliver').filter((one) => one.from === from && one.text === text).length;
}

/** Reliable delivery: every text was delivered. */
export function allDelivered(run: Scenario, sent: readonly SentText[]): true | string {
  const missing = sent.find((text) => deliveryCount(run, text) === 0);
  return (
    missing === undefined ||
    `node ${missing.to} has not delivered "${missing.text}" from node ${missing.from}`
  );
}

/** No duplication: no text was delivered twice. All texts must be different. */
export function noneDuplicated(run: Scenario): true | string {
  for (const id of run.ids) {
    const texts = run.emitted(id, 'deliver').map(({ text }) => text);
    const duplicate = texts.find((text, i) => texts.indexOf(text) < i);
    if (duplicate !== undefined) return `node ${id} delivered ${formatValue(duplicate)} twice`;
  }
  return true;
}

/** No creation: every delivered text was sent. */
export function noneCreated(run: Scenario, sent: readonly SentText[]): true | string {
  for (const to of run.ids) {
    for (const { from, text } of run.emitted(to, 'deliver')) {
      if (!sent.some((one) => one.from === from && one.to === to && one.text === text))
        return `node ${to} delivered ${formatValue(text)} from node ${formatValue(from)}, which did not send it`;
    }
  }
  return true;
}
