/** Guarantees are judged only by what nodes deliver, so any correct design keeps them. */
import {
  emittedValues,
  exactlyOnce,
  formatValue,
  type NodeId,
  requestedValues,
  termination,
  type Value,
  validity,
} from 'harness/author';

const broadcasts = requestedValues('broadcast', 'text');
const deliveries = emittedValues('deliver', 'text');
const facts = { proposals: broadcasts, decisions: deliveries };

/** Integrity has two parts: a delivered text was broadcast, and a node delivers it only once. */
export const INTEGRITY = validity({
  id: 'integrity',
  title: 'Integrity',
  ...facts,
  format: ({ node, value }) => `node ${node} delivered ${formatValue(value)}, which was never broadcast`,
});
const NO_DUPLICATES = exactlyOnce({
  id: INTEGRITY.id,
  title: INTEGRITY.title,
  executions: deliveries,
  format: ({ node, value }) => `node ${node} delivered ${formatValue(value)} twice`,
});

/** All nodes that are up deliver the texts that one of them has broadcast. */
export const VALIDITY = termination({
  id: 'validity',
  title: 'Validity',
  ...facts,
  required: ({ proposed }) => proposed,
  format: formatMissing,
});

/** All nodes that are up deliver the texts that one of them has delivered. */
export const AGREEMENT = termination({
  id: 'agreement',
  title: 'Agreement',
  ...facts,
  required: ({ decided }) => decided.toSorted((a, b) => a.node - b.node),
  format: formatMissing,
});

/** For `simulate` and `explore`. */
export const GUARANTEES = [INTEGRITY, NO_DUPLICATES, VALIDITY, AGREEMENT];

function formatMissing([node]: readonly NodeId[], text: Value): string {
  return `node ${node} has not delivered ${formatValue(text)}`;
}
