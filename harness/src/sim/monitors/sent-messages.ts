import type { Message, NodeId } from '../../node/node.ts';
import type { Monitor } from './monitor.ts';

export interface SentMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** A monitor that adds each message of a run to `sent`, also a lost one. `run.redeliver` lets it arrive late. */
export function recordSent(sent: SentMessage[]): Monitor {
  return {
    step: ({ node: from, effects, done }) => {
      for (let i = 0; i < done; i++) {
        const effect = effects[i];
        if (effect?.type === 'send') sent.push({ from, to: effect.to, message: effect.message });
      }
      return undefined;
    },
  };
}

/** Picks a message with a random integer. Each type has the same chance, however rare it is. */
export function pickMessage(sent: readonly SentMessage[], choice: number): SentMessage | undefined {
  const types: string[] = [];
  for (const { message } of sent) if (!types.includes(message.type)) types.push(message.type);
  const type = types[choice % types.length];
  const ofType = sent.filter(({ message }) => message.type === type);
  return ofType[Math.floor(choice / types.length) % ofType.length];
}
