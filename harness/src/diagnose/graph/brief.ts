/** Formats values for a line of code. It runs for each value of a run, so it stops early, and it calls no code of the submission. */
import { types } from '#host/values';
import { ownValue } from '../../sim/engine/own-value.ts';

const MAX_LENGTH = 60;

export function isCollection(value: unknown): value is object {
  return Array.isArray(value) || types.isMap(value) || types.isSet(value);
}

/** Collections and plain objects. An instance of a class is only a holder of fields. */
export function isData(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || types.isProxy(value)) return false;
  return isCollection(value) || Object.getPrototypeOf(value) === Object.prototype;
}

function sizeOf(value: object): number {
  if (Array.isArray(value)) return value.length;
  if (types.isMap(value)) return Reflect.get(Map.prototype, 'size', value);
  return types.isSet(value) ? Reflect.get(Set.prototype, 'size', value) : Object.keys(value).length;
}

/** Such as `{0, 2}`, `{1 => "tea"}`, `{term: 2, …}` or `[40 items]`. */
export function brief(value: unknown, room: number = MAX_LENGTH): string {
  if (typeof value === 'string')
    return JSON.stringify(value.length > room ? `${value.slice(0, Math.max(8, room))}…` : value);
  if (typeof value === 'bigint') return `${value}n`.slice(0, MAX_LENGTH);
  if (typeof value === 'number') return String(value).replace(/(\.0*\d\d)\d{2,}$/, '$1…');
  if (Object(value) !== value) return String(value);
  if (!isData(value)) return '…';
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  let text = '';
  for (const [key, item] of entriesOf(value)) {
    const left = room - text.length - key.length - 2;
    const longer = left <= 0 ? undefined : `${text}${text && ', '}${key}${brief(item, left)}`;
    if (longer === undefined || longer.length > room) {
      const size = sizeOf(value);
      return (
        open +
        (isCollection(value) ? `${size} item${size === 1 ? '' : 's'}` : `${text}${text && ', '}…`) +
        close
      );
    }
    text = longer;
  }
  return open + text + close;
}

function* entriesOf(value: object): Generator<readonly [key: string, item: unknown]> {
  if (Array.isArray(value)) for (let i = 0; i < value.length; i++) yield ['', ownValue(value, String(i))];
  else if (types.isSet(value)) for (const item of Set.prototype.values.call(value)) yield ['', item];
  else if (types.isMap(value))
    for (const [key, item] of Map.prototype.entries.call(value)) yield [`${brief(key, 12)} => `, item];
  else for (const key of Object.keys(value)) yield [`${key}: `, ownValue(value, key)];
}
