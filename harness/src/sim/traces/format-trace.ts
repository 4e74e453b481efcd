import type { NetworkChange } from '../network/network-change.ts';
import type { JsonValue, Trace, TraceEffect, TraceStep } from './trace.ts';

/** Formats a message, request or indication. */
type MessageFormat = (message: JsonValue) => string;

/** Formats a trace, one line for each step: `7.  312 ms  node 2 gets heartbeat-reply from 0 → trust(leader: 2)`. */
export function formatTrace(trace: Trace): string[] {
  const last = trace.steps.at(-1);
  const width = String(last?.step ?? 0).length;
  const time = `${last?.time ?? 0} ms`.length;
  return trace.steps.map((step) => {
    const number = `${String(step.step).padStart(width)}.`;
    const at = trace.untimed === true ? number : `${number} ${`${step.time} ms`.padStart(time)}`;
    return `${at}  ${formatStepWithEffects(step)}`;
  });
}

/** Formats a step with its effects: `node 2 gets heartbeat-reply from 0 → trust(leader: 2)`. */
export function formatStepWithEffects(step: TraceStep, format: MessageFormat = formatMessage): string {
  const effects = formatEffects(step, format);
  return `${formatStep(step, format)}${effects === '' ? '' : ` → ${effects}`}`;
}

const SHOWN_KEYS = 3;

/** Formats keys of a storage, which can be hundreds: `a, b, c and 97 more keys`. */
export function formatKeys(keys: readonly string[]): string {
  const moreCount = keys.length - SHOWN_KEYS;
  return moreCount > 1
    ? `${keys.slice(0, SHOWN_KEYS).join(', ')} and ${moreCount} more keys`
    : keys.join(', ');
}

/** Formats the event of a step: `node 2 gets heartbeat-reply from 0`. */
export function formatStep({ node, event }: TraceStep, format: MessageFormat = formatMessage): string {
  const name = `node ${node}`;
  switch (event.type) {
    case 'start':
      return event.again ? `${name} restarts` : `${name} starts`;
    case 'deliver':
      return `${name} gets ${format(event.message)} from ${event.from}`;
    case 'timer':
      return `${name}'s timer "${event.name}" fires`;
    case 'request':
      return `${name} gets ${event.isLateCopy ? 'a late copy of ' : ''}the request ${format(event.request)} of client ${event.client}`;
    case 'scenario':
      return `${name}: ${event.name}`;
    case 'lose':
      return `${format(event.message)} from ${event.from} to ${node} is lost`;
    case 'crash':
      return event.lost.length === 0
        ? `${name} crashes`
        : `${name} crashes and loses unsynced ${formatKeys(event.lost)}`;
    case 'pause':
      return `${name} is paused`;
    case 'resume':
      return `${name} resumes`;
    case 'network':
      return event.isOver ? `ended: ${formatNetworkChange(event.change)}` : formatNetworkChange(event.change);
  }
}

/** Formats a change of the network: `partition 0 1 | 2`. */
function formatNetworkChange(change: NetworkChange): string {
  switch (change.type) {
    case 'partition':
      return `partition ${formatGroups(change.groups)}`;
    case 'cut':
      return `the link from ${change.from} to ${change.to} is cut`;
    case 'isolate':
      return {
        both: `node ${change.node} is isolated`,
        in: `no message reaches node ${change.node}`,
        out: `no message from node ${change.node} reaches another node`,
      }[change.direction];
    case 'bridge':
      return `two halves that only node ${change.node} connects`;
    case 'ring':
      return 'each node reaches only its two neighbors';
    case 'slow':
      return `messages from ${change.from} to ${change.to} take ${change.ms} ms longer`;
    case 'drop':
      return `the network drops ${change.messages}`;
    case 'deliverAll':
      return 'the network stops dropping messages';
    case 'duplicate':
      return `a message from ${change.from} to ${change.to} is duplicated`;
    case 'heal':
      return 'all links work again';
    case 'stable':
      return 'the network is stable from now on';
    case 'other':
      return change.text;
  }
}

/** Groups of nodes: `0 1 | 2`. */
function formatGroups(groups: readonly (readonly number[])[]): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}

/** Marks for messages that were not simply sent. */
export const FATES = {
  sent: '',
  duplicated: ' (twice)',
  lost: ' (lost)',
  cut: ' (cut off)',
  withheld: ' (not delivered)',
  down: ' (down)',
} as const;

/** Groups equal messages of one handler: `heartbeat-request to 0, 1 (lost), 2`. */
function formatEffects({ effects, undone }: TraceStep, format: MessageFormat): string {
  const groups: { readonly text: string; readonly receivers: string[] }[] = [];
  for (const effect of effects) {
    if (effect.type !== 'send') {
      groups.push({
        text: formatEffect(effect, format),
        receivers: [],
      });
      continue;
    }
    const text = format(effect.message);
    const receiver = `${effect.to}${FATES[effect.fate]}`;
    const group = groups.find((other) => other.text === text && other.receivers.length > 0);
    if (group === undefined) groups.push({ text, receivers: [receiver] });
    else group.receivers.push(receiver);
  }
  const lines = groups.map(({ text, receivers }) =>
    receivers.length === 0 ? text : `${text} to ${receivers.join(', ')}`,
  );
  if (undone !== undefined) lines.push(`crash before ${undone} more`);
  return lines.join('; ');
}

export function formatEffect(
  effect: Exclude<TraceEffect, { type: 'send' }>,
  format: MessageFormat = formatMessage,
): string {
  switch (effect.type) {
    case 'setTimer':
      return `timer "${effect.name}" in ${effect.ms} ms`;
    case 'cancelTimer':
      return `cancel timer "${effect.name}"`;
    case 'put':
      return `put ${effect.key}${effect.value === undefined ? '' : ` = ${formatValue(effect.value)}`}`;
    case 'sync':
      return 'sync';
    case 'emit':
      return format(effect.indication) + (effect.isLost ? FATES.lost : '');
    case 'log':
      return `prints "${formatPrint(effect.text)}"`;
  }
}

/** A print on one line. Only characters that could control a terminal are escaped. */
export function formatPrint(text: string): string {
  return text
    .trimEnd()
    .replaceAll('\n', ' ↵ ')
    .replaceAll('\t', ' ')
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}

/** Formats a message as its type and fields: `prepare(round: 4)`. */
export function formatMessage(message: JsonValue): string {
  if (typeof message !== 'object' || message === null || Array.isArray(message)) return formatValue(message);
  const fields = fieldsOf(message as JsonObject);
  const type = fields.find(([name]) => name === 'type')?.[1];
  const others = fields
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => `${name}: ${formatValue(value)}`);
  return others.length === 0 ? String(type) : `${String(type)}(${others.join(', ')})`;
}

type JsonObject = { readonly [field: string]: JsonValue };

/** The fields of an object as `toJson` wrote it. */
function fieldsOf(object: JsonObject): readonly (readonly [string, JsonValue])[] {
  return object.$ === 'object' ? (object.entries as [string, JsonValue][]) : Object.entries(object);
}

/** Formats a value as a literal: `{round: 4}`. */
export function formatValue(value: JsonValue): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const object = value as JsonObject;
  const { $, text } = object;
  if ($ === 'undefined') return 'undefined';
  if ($ === 'bigint') return `${String(text)}n`;
  if ($ === 'number') return String(text);
  return `{${fieldsOf(object)
    .map(([name, held]) => `${name}: ${formatValue(held)}`)
    .join(', ')}}`;
}
