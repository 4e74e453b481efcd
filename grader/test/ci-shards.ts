import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { parse } from 'yaml';

const { jobs } = parse(readFileSync(join(toolRoot(), '.github/workflows/ci.yml'), 'utf8'));

/** The shards of the guard in the workflow, such as `1/21`. */
export const SHARDS: readonly string[] = jobs.guard.strategy.matrix.shard;
