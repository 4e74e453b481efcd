import { join } from 'node:path';
import { SourceMap } from '../load/source-map.ts';
import { submissionFrames } from '../load/stack.ts';
import type { NodeId } from '../node/node.ts';
import type { ClusterJob, NodeRecord } from './records.ts';

export type Thrown = Extract<NodeRecord, { readonly type: 'threw' }>;

/** Says which error ended a node, and where the submission threw it. */
export function formatThrown(job: ClusterJob, node: NodeId, { call, message, stack }: Thrown): string {
  const place = new SourceMap(job.map).place(submissionFrames(stack));
  const where =
    place === undefined ? '' : `  ${join(job.sourceFolder ?? '', place.path)}:${place.line}:${place.column}`;
  return `node ${node} is down: ${call} threw ${message}${where}`;
}
