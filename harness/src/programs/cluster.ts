/** A cluster of real processes: the coordinator or, with the argument `node`, one of its nodes. */

import * as author from '../author.ts';
import { runCluster } from '../cluster/coordinator.ts';
import { measureLoad } from '../cluster/load/measure-load.ts';
import { CommandError } from '../cluster/mistakes.ts';
import { runNode } from '../cluster/node-process.ts';
import { ClusterJob } from '../cluster/records.ts';
import { ignoreClosedOutput } from '../system/closed-pipe.ts';
import { lineReader, RECORD_FD } from '../system/json-lines.ts';

async function coordinate(): Promise<void> {
  ignoreClosedOutput();
  // Windows can't close half of a pipe, and may report its end as an error, so the job ends with a line break.
  const job = ClusterJob.parse(JSON.parse(lineReader(RECORD_FD)() ?? ''));
  try {
    process.exit(await (job.load ? measureLoad : runCluster)(job, author));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    console.error(error.message);
    process.exit(2);
  }
}

// Not awaited, because students get this file in a CommonJS bundle.
void (process.argv[2] === 'node' ? runNode(author) : coordinate());
