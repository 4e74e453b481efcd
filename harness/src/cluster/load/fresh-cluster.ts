import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { deleteFolder } from '../../system/locked-files.ts';
import { type NodeEvents, NodeProcesses } from '../node-processes.ts';
import type { ClusterJob, NodeJob } from '../records.ts';

/** Thrown if the submission can't be measured, because it fails or doesn't answer. */
export class MeasurementError extends Error {
  override readonly name = 'MeasurementError';
}

/** Nodes with empty storage, so that no measurement affects the next one. */
export class FreshCluster {
  readonly processes: NodeProcesses;
  readonly #folder: string;

  constructor(job: ClusterJob, nodeCount: number, purpose: NodeJob['purpose'], events: NodeEvents) {
    this.#folder = mkdtempSync(join(job.folder, 'load-'));
    this.processes = new NodeProcesses({ ...job, folder: this.#folder }, nodeCount, purpose, events);
  }

  start(): Promise<void> {
    return this.processes.start(this.processes.ids);
  }

  /** Kills the nodes, and deletes their storage. */
  async stop(): Promise<void> {
    await this.processes.killAll();
    deleteFolder(this.#folder);
  }
}
