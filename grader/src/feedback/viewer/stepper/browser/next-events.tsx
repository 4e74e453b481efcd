import { type Choice, formatMessage, type JsonValue, type PositionView } from 'harness/trace';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { label } from '../../../../plain-text.ts';
import type { Layout } from '../../../picture/draw/layout.ts';
import { labelOf, type MessageLabels } from '../../../picture/run.ts';

interface NextProps {
  readonly position: PositionView;
  readonly layout: Layout;
  readonly labels: MessageLabels | undefined;
  readonly onChoose: (choice: Choice) => void;
}

type Message = Extract<Choice, { type: 'deliver' }>['message'];

/** Everything that can happen next, in the columns of the picture: messages in flight as arrows, and the events of each node. */
export function NextEvents({ position, layout, labels, onChoose }: NextProps): JSX.Element {
  const { picture, isStacked, pitch, lanesStart, lanesEnd, xOf } = layout;
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const pane = section.current?.parentElement;
    // The picture then scrolls back if the selected step is hidden.
    if (pane) pane.scrollTop = pane.scrollHeight;
  }, [position]);
  return (
    <section
      ref={section}
      class={isStacked ? 'next stacked' : 'next'}
      style={{ '--lanes-start': `${lanesStart}px`, '--lanes-end': `${lanesEnd}px` }}
      aria-label="What can happen next"
    >
      {picture.nodes.map((node) => (
        <i key={node} class="line" style={{ left: `${xOf(node)}px` }} />
      ))}
      {position.inFlight.map((flight) => (
        <Flight
          key={`${flight.from}.${flight.to}.${JSON.stringify(flight.message)}`}
          flight={flight}
          isUp={position.nodes.some(({ id, isUp }) => id === flight.to && isUp)}
          layout={layout}
          text={textOf(flight.message, labels)}
          onChoose={onChoose}
        />
      ))}
      <div class="local" style={{ gridTemplateColumns: `repeat(${picture.nodes.length}, ${pitch}px)` }}>
        {position.nodes.map(({ id, isUp, timers }) => (
          <fieldset key={id} aria-label={`Node ${id}`}>
            {position.events
              .filter(({ node }) => node === id)
              .map((event) => {
                const text =
                  event.type === 'scenario'
                    ? event.name
                    : `client ${event.client}: ${textOf(event.request, labels)}`;
                return (
                  <button key={text} type="button" class="request" onClick={() => onChoose(event)}>
                    <i>■</i>
                    {label(text, 60)}
                  </button>
                );
              })}
            {(isUp ? timers : []).map(({ name }) => (
              <button
                key={name}
                type="button"
                class="timer"
                onClick={() => onChoose({ type: 'timer', node: id, name })}
              >
                <i>◆</i>
                {`timer ${label(name, 40)}`}
              </button>
            ))}
            {position.canCrash ? (
              <button
                type="button"
                class="fault"
                onClick={() => onChoose({ type: isUp ? 'crash' : 'restart', node: id })}
              >
                <i>{isUp ? '✕' : '▼'}</i>
                {`${isUp ? 'crash' : 'restart'} node ${id}`}
              </button>
            ) : null}
          </fieldset>
        ))}
      </div>
    </section>
  );
}

const FAULTS = [
  ['drop', 'Lose', '✕'],
  ['duplicate', 'Duplicate', '+'],
] as const;

interface FlightProps extends Pick<NextProps, 'layout' | 'onChoose'> {
  readonly flight: PositionView['inFlight'][number];
  /** Whether the receiver is running. */
  readonly isUp: boolean;
  readonly text: string;
}

/** A message in flight: an arrow that delivers it, and buttons that lose or duplicate it. */
function Flight({ flight, isUp, layout, text, onChoose }: FlightProps): JSX.Element {
  const { from, to, count } = flight;
  const message = flight.message as Message;
  const { xOf } = layout;
  const [left, right] = [Math.min(xOf(from), xOf(to)), Math.max(xOf(from), xOf(to))];
  const direction = from === to ? 'loop' : from < to ? 'right' : 'left';
  const name = `${label(text, 80)} from ${from} to ${to}`;
  return (
    <div class={`flight ${direction}`}>
      <button
        type="button"
        class="deliver"
        aria-label={`Deliver ${name}`}
        title={isUp ? text : `Node ${to} is down`}
        disabled={!isUp}
        onClick={() => onChoose({ type: 'deliver', from, to, message })}
      >
        <i style={{ left: `${left}px`, width: `${right - left}px` }}>{from === to && '↻'}</i>
        <span>{`${label(text, 80)}${count > 1 ? ` ×${count}` : ''}`}</span>
      </button>
      {FAULTS.map(([fault, verb, icon]) => (
        <button
          key={fault}
          type="button"
          class="icon"
          aria-label={`${verb} ${name}`}
          title={`${verb} this message`}
          onClick={() => onChoose({ type: fault, from, to, message })}
        >
          {icon}
        </button>
      ))}
    </div>
  );
}

function textOf(message: unknown, labels: MessageLabels | undefined): string {
  return labelOf(message as JsonValue, labels) || formatMessage(message as JsonValue);
}
