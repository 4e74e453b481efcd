import { fromJson, type LabManifest, type Trace } from 'harness/core';
import type { JsonValue, TraceEffect, TraceEvent } from 'harness/trace';
import { labelsOf } from '#host';
import type { CallTypes, LabelOf } from '../../host/labels.ts';
import type { MessageRoles } from '../picture/run.ts';

/** The label of a message, request or indication, from the lab's `labels.ts`. */
export function labelIn(lab: string, message: JsonValue, isDetailed = false): string | undefined {
  const labelOf = labelsOf(lab)?.default;
  return labelOf && tryLabel(labelOf, message, isDetailed);
}

export function callTypesIn(lab: string, method: string): CallTypes | undefined {
  return labelsOf(lab)?.CALLS?.get(method);
}

export function rolesIn(lab: string): MessageRoles | undefined {
  return labelsOf(lab)?.ROLES;
}

/** How to read the lab's labels, for someone who has not read its handout. */
export function notationIn(lab: string): string | undefined {
  return labelsOf(lab)?.NOTATION;
}

/** The labels of messages, by their JSON. */
export function messageLabels(
  { id }: Pick<LabManifest, 'id'>,
  messages: readonly JsonValue[],
): Readonly<Record<string, string>> {
  const labels: Record<string, string> = {};
  for (const message of messages) {
    const text = labelIn(id, message);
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

/** A submission can send anything, so fields that a label needs may be missing or of another kind. Such a message gets no label, and is shown as it is. */
function tryLabel(labelOf: LabelOf, message: JsonValue, isDetailed: boolean): string | undefined {
  try {
    const label = labelOf(fromJson(message), isDetailed);
    return /\bundefined\b|"null"|\[object \w+\]/.test(label ?? '') ? undefined : label;
  } catch {
    return undefined;
  }
}
