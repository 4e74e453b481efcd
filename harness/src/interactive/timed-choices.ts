/** Lets a person choose the steps of a simulation. Virtual time stands still, so nothing happens by itself. */
import { type Choice, formatChoice } from '../explore/choice.ts';
import type { Message } from '../node/node.ts';
import type { Flight, Simulation } from '../sim/engine/simulation.ts';
import { STABLE } from '../sim/faults/schedule.ts';
import { stateOf } from '../sim/traces/step-details.ts';
import { fromJson, type JsonValue, toJson } from '../sim/traces/trace.ts';
import { ImpossibleChoice, type PositionView } from './interactive-run.ts';

/** Ends all faults but crashes, including those that are planned. */
export function takeOver(simulation: Simulation): void {
  const { network } = simulation;
  simulation.interceptor = undefined;
  simulation.router = undefined;
  network.conditions = STABLE;
  network.withholdNothing();
  network.heal();
  simulation.recordNetworkChange({ type: 'stable' });
  for (const id of simulation.ids) {
    simulation.resume(id);
    simulation.host(id).crashAfter = undefined;
  }
}

/** Throws `ImpossibleChoice`, or what a step of the simulation throws. */
export function makeChoice(simulation: Simulation, choice: Choice): void {
  const impossible = (): ImpossibleChoice =>
    new ImpossibleChoice(`${formatChoice(choice)} is not possible here`);
  const id = 'to' in choice ? choice.to : choice.node;
  const flights = simulation.flights ?? [];
  const flight = 'to' in choice ? flights.find((one) => keyOf(sentAs(one)) === keyOf(choice)) : undefined;
  if (!simulation.ids.includes(id) || ('to' in choice && flight === undefined)) throw impossible();
  const host = simulation.host(id);
  if (flight !== undefined && choice.type === 'duplicate') {
    flights.push(flight);
    simulation.recordNetworkChange({ type: 'duplicate', from: flight.from, to: id });
    return;
  }
  if (flight !== undefined && choice.type === 'drop') {
    flights.splice(flights.indexOf(flight), 1);
    simulation.recordFault(host, { type: 'lose', from: flight.from, message: toJson(flight.message) });
    return;
  }
  if (simulation.isUp(id) === (choice.type === 'restart') || choice.type === 'scenario') throw impossible();
  if ('crashAfter' in choice && choice.crashAfter !== undefined) {
    if (choice.type === 'restart')
      throw new ImpossibleChoice("in a timed run, a node can't crash while it starts");
    simulation.crash(id, choice.crashAfter);
  }
  if (choice.type === 'deliver') flight?.arrive();
  else if (choice.type === 'crash') simulation.crash(id);
  else if (choice.type === 'restart') simulation.start(id);
  else if (choice.type === 'request')
    simulation.request(choice.client, id, fromJson(choice.request) as Message);
  else if (choice.type === 'timer') {
    const timer = host.timers.get(choice.name);
    if (timer === undefined) throw impossible();
    // A node may compare its clock with a deadline.
    simulation.advanceClock(id, Math.max(0, Math.ceil(timer.due - host.now)), true);
    simulation.fireTimer(id, choice.name);
  }
}

/** The nodes and the messages in flight. */
export function viewOfSimulation(simulation: Simulation): Pick<PositionView, 'nodes' | 'inFlight'> {
  const inFlight = new Map<string, PositionView['inFlight'][number]>();
  for (const sent of (simulation.flights ?? []).map(sentAs))
    inFlight.set(keyOf(sent), { ...sent, count: (inFlight.get(keyOf(sent))?.count ?? 0) + 1 });
  return {
    nodes: simulation.ids.map((id) => {
      const { node, store, timers } = simulation.host(id);
      return {
        id,
        isUp: node !== undefined,
        state: stateOf(node, store, simulation.constantsOf(id)),
        timers: [...timers].map(([name, { ms }]) => ({ name, ms })),
      };
    }),
    inFlight: [...inFlight.values()],
  };
}

interface Sent {
  readonly from: number;
  readonly to: number;
  readonly message: JsonValue;
}

function sentAs({ from, to, message }: Flight): Sent {
  return { from, to, message: toJson(message) };
}

function keyOf({ from, to, message }: Sent): string {
  return JSON.stringify([from, to, message]);
}
