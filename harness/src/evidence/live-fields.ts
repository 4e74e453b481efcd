import { isDeepStrictEqual } from '#host/values';
import { differs, entriesAt, type Field, type FieldRow, fieldsOf, rowOf } from '../node/state/fields.ts';
import type { Simulation } from '../sim/engine/simulation.ts';

const MAX_ROWS = 80;

/** The fields of the nodes that are up, differing ones first. In both groups, those that are as the constructor left them come last. */
export function liveFields(simulation: Simulation): readonly FieldRow[] {
  const hosts = simulation.ids.filter((id) => simulation.isUp(id)).map((id) => simulation.host(id));
  const initial = hosts.map(({ initialFields = '' }) => initialFields);
  const isInitial = ({ path, values }: Field): boolean =>
    isDeepStrictEqual(values, path.reduce(entriesAt, initial));
  // An id needs no row, but it stays in the list: a round that never grew is also the id.
  const isOwnId = (field: Field): boolean =>
    hosts.length > 1 && isInitial(field) && hosts.every(({ id }, i) => field.values[i] === String(id));
  const states = hosts.map((host) => host.readFields());
  // The parts of a node often share its objects: `leader.log` would only repeat `log`.
  const isRepeated = ({ path: [part = '', name = ''] }: Field): boolean => {
    const own = entriesAt(states, name);
    return typeof own[0] === 'object' && isDeepStrictEqual(own, [part, name].reduce(entriesAt, states));
  };
  return fieldsOf(states)
    .filter((field) => !isRepeated(field))
    .toSorted((a, b) => Number(isInitial(a)) - Number(isInitial(b)))
    .toSorted((a, b) => Number(differs(b.values)) - Number(differs(a.values)))
    .slice(0, MAX_ROWS)
    .map((field) => rowOf(field.path.join('.'), isOwnId(field) ? ['own id'] : field.values));
}
