import { formatMessage, formatTrace, sendOf, type Trace } from 'harness/trace';
import { label } from '../../../plain-text.ts';
import { answersOf, clientsOf } from './clients.ts';

/** A vector clock, in the order of the hosts. */
type Clock = readonly number[];

/**
 * Formats a run as a log for ShiViz (Beschastnikh et al. 2016), to be parsed with its default expression
 * `(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`. In ShiViz, the clock of each host must start at 1 without gaps, even if the
 * trace is only a part of a run.
 */
export function shivizLog(trace: Trace): string {
  const hosts = [
    ...trace.nodes.map((node) => `node${node}`),
    ...clientsOf(trace).map((client) => `client${client}`),
  ];
  const clocks = new Map<string, Clock>();
  const after = new Map<number, Clock>();
  const lines: string[] = [];
  const addEvent = (host: string, text: string, received: Clock = []): Clock => {
    const before = clocks.get(host) ?? [];
    const clock = hosts.map(
      (other, i) => Math.max(before[i] ?? 0, received[i] ?? 0) + (other === host ? 1 : 0),
    );
    clocks.set(host, clock);
    const counts = clock.flatMap((count, i) => (count === 0 ? [] : `"${hosts[i]}":${count}`));
    lines.push(`${host} {${counts.join(', ')}}`, label(text, 300));
    return clock;
  };
  const descriptions = formatTrace({ ...trace, untimed: true });
  for (const [i, step] of trace.steps.entries()) {
    const { node, event } = step;
    // Network events have no host.
    if (node === undefined || !trace.nodes.includes(node)) continue;
    const answers = answersOf(step, trace);
    const received =
      event.type === 'request' && trace.hasClients
        ? addEvent(`client${event.client}`, `sends node ${node} ${formatMessage(event.request)}`)
        : after.get(sendOf(step) ?? -1);
    const lost = answers.flatMap(({ client, isLost }) =>
      isLost ? `(answer to client ${client} lost) ` : [],
    );
    const clock = addEvent(`node${node}`, lost.join('') + (descriptions[i]?.trim() ?? ''), received);
    after.set(step.step, clock);
    for (const { client, indication, isLost } of answers)
      if (!isLost) addEvent(`client${client}`, `receives ${formatMessage(indication)}`, clock);
  }
  return `${lines.join('\n')}\n`;
}
