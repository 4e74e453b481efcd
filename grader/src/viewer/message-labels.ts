import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fromJson, type LabManifest, type Trace, toolRoot, type Value } from 'harness/runtime';
import type { JsonValue, TraceEffect, TraceEvent } from 'harness/trace';
import type { MessageLabels } from './diagram/index.ts';

/** What `labels.ts` of a lab exports. */
type LabelOf = (message: Value) => string | undefined;

/** The labels of messages, requests and indications, from the lab's `labels.ts`. */
export function messageLabels(
  { id }: Pick<LabManifest, 'id'>,
  messages: readonly JsonValue[],
): MessageLabels {
  const path = join(toolRoot(), 'dist', 'labels', `${id}.cjs`);
  if (!existsSync(path)) return {};
  const { default: labelOf } = createRequire(import.meta.url)(path) as { readonly default: LabelOf };
  const labels: Record<string, string> = {};
  for (const message of messages) {
    const text = tryLabel(labelOf, message);
    if (text !== undefined) labels[JSON.stringify(message)] = text;
  }
  return labels;
}

/** All messages, requests and indications of a run. */
export function messagesIn(trace: Trace | undefined): readonly JsonValue[] {
  const parts = trace?.steps.flatMap(({ event, effects }) => [event, ...effects]) ?? [];
  return parts.map(messageOf).filter((message) => message !== undefined);
}

function messageOf(part: TraceEvent | TraceEffect): JsonValue | undefined {
  if ('message' in part) return part.message;
  if ('request' in part) return part.request;
  return 'indication' in part ? part.indication : undefined;
}

/** A submission can send anything, so fields that a label needs may be missing. */
function tryLabel(labelOf: LabelOf, message: JsonValue): string | undefined {
  try {
    return labelOf(fromJson(message));
  } catch {
    return undefined;
  }
}
