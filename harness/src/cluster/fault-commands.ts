import type { NodeId } from '../node/node.ts';
import { type ClusterState, formatNodes, nodeList } from './cluster-state.ts';
import type { MergedRun } from './merged-run.ts';
import { CommandError } from './mistakes.ts';
import type { NodeProcesses } from './node-processes.ts';

/** `partition`, `heal`, `pause` and `resume`. Each tells the processes, adds a step to the trace, and returns what to print. */
export class FaultCommands {
  readonly #state: ClusterState;
  readonly #processes: NodeProcesses;
  readonly #run: MergedRun;

  constructor(state: ClusterState, processes: NodeProcesses, run: MergedRun) {
    this.#state = state;
    this.#processes = processes;
    this.#run = run;
  }

  async partition(ids: readonly NodeId[]): Promise<string> {
    const { faults, nodes } = this.#state;
    const rest = nodes.filter((id) => !ids.includes(id));
    if (rest.length === 0) throw new CommandError('A partition requires a node on the other side.');
    // In a trace, partitions add up. These groups replace the earlier ones.
    if (faults.isPartitioned) this.#run.changeNetwork({ type: 'heal' });
    faults.cutOff(ids);
    this.#run.changeNetwork({ type: 'partition', groups: faults.groups });
    await this.#updateLinks();
    return `${formatNodes(ids, 'is', 'are')} cut off from ${nodeList(this.#state.shown(rest))}`;
  }

  async heal(): Promise<string> {
    const { faults } = this.#state;
    if (!faults.isPartitioned) return 'no node is cut off';
    faults.heal();
    await this.#updateLinks();
    this.#run.changeNetwork({ type: 'heal' });
    return 'the partition is healed';
  }

  async pause(ids: readonly NodeId[]): Promise<string> {
    const state = this.#state;
    const running = ids.filter(state.isRunning);
    for (const id of running) state.faults.paused.add(id);
    await Promise.all(running.map((id) => this.#processes.setPaused(id, true)));
    for (const id of running.filter(state.isUp)) this.#run.addFault(id, { type: 'pause' });
    const paused = ids.filter(state.isUp);
    return paused.length === 0
      ? `${formatNodes(state.shown(ids), 'is', 'are')} down`
      : `${formatNodes(state.shown(paused), 'is', 'are')} paused`;
  }

  async resume(ids: readonly NodeId[]): Promise<string> {
    const { faults } = this.#state;
    const paused = ids.filter((id) => faults.paused.has(id));
    if (paused.length === 0) return `${formatNodes(this.#state.shown(ids), 'is', 'are')} not paused`;
    for (const id of paused) {
      faults.paused.delete(id);
      this.#run.addFault(id, { type: 'resume' });
    }
    await Promise.all(paused.map((id) => this.#processes.setPaused(id, false)));
    return formatNodes(this.#state.shown(paused), 'resumes', 'resume');
  }

  async #updateLinks(): Promise<void> {
    const { faults, nodes } = this.#state;
    const unreachableFrom = (id: NodeId): NodeId[] => nodes.filter((to) => !faults.areConnected(id, to));
    await Promise.all(nodes.map((id) => this.#processes.cutLinks(id, unreachableFrom(id))));
  }
}
