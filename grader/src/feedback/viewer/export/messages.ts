import type { JsonValue, Trace } from 'harness/trace';

/** A message from the step that sent it to the step in which it arrived or was lost. */
export interface Journey {
  readonly from: number;
  readonly to: number;
  readonly message: JsonValue;
  /** The step that sent it; `undefined` if the check did. */
  readonly sent: number | undefined;
  /** The step in which it arrived or was lost in flight. */
  readonly arrived: number | undefined;
  /** `open`: still in flight when the run ended, or its arrival is not in this part of the run. */
  readonly fate: 'delivered' | 'lost' | 'cut' | 'withheld' | 'down' | 'open';
  /** Whether it had already arrived, or the network duplicated it. */
  readonly duplicate: boolean;
}

interface Open {
  readonly journey: Journey;
  readonly text: string;
  readonly twice: boolean;
  arrivals: number;
  lost: boolean;
}

/** The journeys of all messages of a run: first those that arrived or were lost in flight, then the others. */
export function journeysOf({ steps }: Trace): readonly Journey[] {
  const sentBy = new Map<number, Open[]>();
  const all: Open[] = [];
  const journeys: Journey[] = [];
  for (const { step, node, event, effects } of steps) {
    if (node !== undefined && (event.type === 'deliver' || event.type === 'lose')) {
      const text = JSON.stringify(event.message);
      const candidates =
        event.type === 'deliver' && event.send !== undefined
          ? (sentBy.get(event.send) ?? [])
          : event.type === 'lose'
            ? all
            : [];
      const same = candidates.filter(
        ({ journey, text: other, lost }) =>
          journey.to === node && journey.from === event.from && other === text && !lost,
      );
      // Prefer a message that has not arrived yet; otherwise this is a duplicate.
      const open = same.find(({ arrivals }) => arrivals === 0) ?? same[0];
      const again = (open?.arrivals ?? 0) > 0;
      if (open !== undefined && event.type === 'deliver') open.arrivals++;
      if (open !== undefined && event.type === 'lose') open.lost = true;
      journeys.push({
        from: event.from,
        to: node,
        message: event.message,
        sent: open?.journey.sent,
        arrived: step,
        fate: event.type === 'deliver' ? 'delivered' : 'lost',
        duplicate: again || open?.twice === true,
      });
    }
    if (node === undefined) continue;
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { to, message, fate } = effect;
      const isInFlight = fate === 'sent' || fate === 'duplicated';
      const open: Open = {
        journey: {
          from: node,
          to,
          message,
          sent: step,
          arrived: undefined,
          fate: isInFlight ? 'open' : fate,
          duplicate: fate === 'duplicated',
        },
        text: JSON.stringify(message),
        twice: fate === 'duplicated',
        arrivals: 0,
        lost: false,
      };
      all.push(open);
      const known = sentBy.get(step);
      if (known === undefined) sentBy.set(step, [open]);
      else known.push(open);
    }
  }
  return [
    ...journeys,
    ...all.filter(({ arrivals, lost }) => arrivals === 0 && !lost).map(({ journey }) => journey),
  ];
}
