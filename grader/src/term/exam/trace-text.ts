import {
  formatMessage,
  formatStep,
  formatTrace,
  type Trace,
  type TraceEvent,
  type TraceStep,
} from 'harness/trace';

/** In characters. Answers must fit on one page. */
const MAX_STEP_LENGTH = 220;
const MAX_VALUE_LENGTH = 80;
const MAX_CHANGES = 3;

/** Formats a step on one line, without the values that it stores. */
export function formatStepLine(trace: Trace, step: TraceStep): string {
  const effects = step.effects.filter(({ type }) => type !== 'put');
  const line = formatTrace({ ...trace, steps: [{ ...step, effects }] })[0] ?? formatStep(step);
  return shorten(line.trim().replace(/\s+/g, ' '), MAX_STEP_LENGTH);
}

export function shorten(text: string, length: number): string {
  return text.length > length ? `${text.slice(0, length)}…` : text;
}

/** A message in flight. */
interface Sent {
  readonly send: number;
  readonly from: number;
  readonly to: number;
  /** As JSON. */
  readonly message: string;
  readonly text: string;
}

/**
 * Lists messages in flight and pending timers after step `until`, in the order in which they were sent or set, with
 * the time of their arrival. Reveals nothing else about later steps.
 */
export function pendingEvents({ steps }: Trace, until: number): readonly string[] {
  const messages: Sent[] = [];
  const timers = new Map<string, string>();
  const remove = (matches: (one: Sent) => boolean) => {
    const index = messages.findIndex(matches);
    if (index >= 0) messages.splice(index, 1);
  };
  for (const { step, time, node, event, effects } of steps.filter((one) => one.step <= until)) {
    if (node === undefined) continue;
    if (event.type === 'crash')
      for (const key of [...timers.keys()]) if (key.startsWith(`${node} `)) timers.delete(key);
    if (event.type === 'timer') timers.delete(`${node} ${event.name}`);
    if (event.type === 'deliver') remove((one) => isDelivery(one, node, event));
    if (event.type === 'lose') {
      const message = JSON.stringify(event.message);
      remove((one) => one.to === node && one.from === event.from && one.message === message);
    }
    for (const effect of effects) {
      if (effect.type === 'setTimer') {
        const key = `${node} ${effect.name}`;
        // Deleted first, so that it moves to the end of the list.
        timers.delete(key);
        timers.set(key, `timer "${effect.name}" of node ${node}, ${time + effect.ms} ms`);
      }
      if (effect.type === 'cancelTimer') timers.delete(`${node} ${effect.name}`);
      if (effect.type === 'send' && (effect.fate === 'sent' || effect.fate === 'duplicated')) {
        const text = `${formatMessage(effect.message)}, ${node} → ${effect.to}`;
        const sent = { send: step, from: node, to: effect.to, message: JSON.stringify(effect.message), text };
        messages.push(sent, ...(effect.fate === 'duplicated' ? [sent] : []));
      }
    }
  }
  const later = steps.filter(({ step }) => step > until);
  return [
    ...messages.map((sent) => {
      const index = later.findIndex(
        ({ node, event }) => node !== undefined && event.type === 'deliver' && isDelivery(sent, node, event),
      );
      const [delivery] = index < 0 ? [] : later.splice(index, 1);
      return delivery === undefined ? `${sent.text}, never in this run` : `${sent.text}, ${delivery.time} ms`;
    }),
    ...timers.values(),
  ];
}

function isDelivery(
  { send, from, to, message }: Sent,
  node: number,
  event: Extract<TraceEvent, { type: 'deliver' }>,
): boolean {
  return (
    send === event.send && to === node && from === event.from && message === JSON.stringify(event.message)
  );
}

/** Lists the fields that a step changed in the state of its node: `acceptor.rnd: -1 → 5`. */
export function stateChanges({ steps }: Trace, { step, node, details }: TraceStep): readonly string[] {
  const before = steps.findLast(
    (one) => one.step < step && one.node === node && one.details?.state !== undefined,
  )?.details?.state;
  const after = details?.state;
  if (before === undefined || after === undefined) return [];
  const fields = [...new Set([...Object.keys(before), ...Object.keys(after)])];
  const lines = fields
    .filter((field) => before[field] !== after[field])
    .map((field) => `${field}: ${formatValue(before[field])} → ${formatValue(after[field])}`);
  return lines.length > MAX_CHANGES ? [...lines.slice(0, MAX_CHANGES), '…'] : lines;
}

function formatValue(value = 'undefined'): string {
  return shorten(value, MAX_VALUE_LENGTH);
}
