/** A sweep plays each plot once for each point at which a fault can strike. It returns a script for each plot, to play in a `series`. */
import { type NodeId, sweepCrashes } from 'harness/author';
import type { Plot } from './plots.ts';
import { Story } from './story.ts';

export type Script = () => void;
type Link = readonly [from: NodeId, to: NodeId];

/** A fault of the network, which begins with the loss of one message. */
export interface Loss {
  readonly text: string;
  /** Whether a later message is lost too, if the first one was lost on the link `failed`. */
  readonly isLost: (link: Link, failed: Link) => boolean;
}

export const ONE_MESSAGE: Loss = { text: 'one message will be lost', isLost: () => false };
export const ONE_LINK: Loss = {
  text: 'one link will fail',
  isLost: ([from, to], [failedFrom, failedTo]) => from === failedFrom && to === failedTo,
};
export const ALL_LINKS: Loss = { text: 'all links will fail', isLost: () => true };
export const BOTH_WAYS: Loss = {
  text: 'one link will fail both ways',
  isLost: ([from, to], failed) => failed.includes(from) && failed.includes(to),
};

/** Positions among the messages from and to one shard's owner. */
export const REQUEST_LOST = 0;
export const ANSWER_LOST = 1;
export const DECISION_LOST = 2;

const MAX_POSITIONS = 20;

/**
 * Delivers the story's request, and lets the loss begin at the message with this position. Only messages between servers count,
 * and with `server` only its own. Repeats don't count. Returns the link of that message. If there are too few messages, nothing is lost.
 */
export function beginWithLoss(story: Story, loss: Loss, position: number, server?: NodeId): Link | undefined {
  const counted = new Set<string>();
  let failed: Link | undefined;
  story.run.route(loss.text, (from, to, message) => {
    if (from === to) return undefined;
    if (failed !== undefined) return loss.isLost([from, to], failed) ? [] : undefined;
    if (server !== undefined && from !== server && to !== server) return undefined;
    counted.add(JSON.stringify([from, to, message]));
    if (counted.size <= position) return undefined;
    failed = [from, to];
    return [];
  });
  story.begin(() => failed !== undefined);
  if (failed === undefined) story.run.dropNothing();
  return failed;
}

/** Lets the loss begin at each message of each plot, and at none. `goOn` continues from that state. */
export function sweepLosses(
  loss: Loss,
  plots: readonly Plot[],
  goOn: (story: Story, failed?: Link) => void,
): Script[] {
  return plots.map((plot) => () => {
    for (let position = 0; position < MAX_POSITIONS; position++) {
      const story = new Story(plot);
      const failed = beginWithLoss(story, loss, position);
      goOn(story, failed);
      if (failed === undefined) break;
    }
  });
}

/** Crashes each server at each point of each plot. It restarts cut off, so that only its disk can tell it what to do with the rivals. */
export function sweepRestarts(plots: readonly Plot[]): Script[] {
  return plots.map((plot) => () => {
    sweepCrashes({
      start: () => new Story(plot),
      steps: [(story) => story.begin()],
      recover(story, victim) {
        story.run.isolate(victim);
        story.run.restart(victim);
        story.tempt();
        story.run.heal();
      },
      finish: (story) => story.finishWithRestart(),
      // A crash before a send loses that message. `sweepLosses` already tries that for messages between servers.
      // So these crashes are needed only if the coordinator owns a shard, and sends messages to itself.
      crashesBeforeSends: plot.coordinator === 0,
    });
  });
}
