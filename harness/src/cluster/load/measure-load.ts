/**
 * `--cluster --load`. A lab with replicas measures its `throughput.ts`, and a lab without a leader counts its `costs.ts`. Both start a
 * `fresh-cluster.ts` for each row of their table, and send requests with `clients.ts`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { loadDefinition } from '../definition.ts';
import { CommandError } from '../mistakes.ts';
import type { ClusterJob } from '../records.ts';
import { measureCosts } from './costs.ts';
import { MeasurementError } from './fresh-cluster.ts';
import { measureThroughput } from './throughput.ts';

/** Prints the lab's measurements, and writes them to `job.output`. Returns the exit code. Throws `CommandError`. */
export async function measureLoad(job: ClusterJob, author: object): Promise<number> {
  try {
    const measurements = await measure(job, author);
    mkdirSync(dirname(job.output), { recursive: true });
    writeFileSync(job.output, `${JSON.stringify(measurements, null, 2)}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof MeasurementError)) throw error;
    console.error(error.message);
    console.error(`--load needs code that works. Check yours first:  ${job.checkCommand ?? '--check'}`);
    return 1;
  }
}

function measure(job: ClusterJob, author: object): Promise<object> {
  const { load, costs, nodes } = loadDefinition(job.definition, author);
  if (load !== undefined) return measureThroughput(job, load);
  if (costs !== undefined) return measureCosts(job, costs, job.nodes ?? nodes);
  throw new CommandError('This lab has no load to measure.');
}
