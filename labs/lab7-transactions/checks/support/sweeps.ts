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

const MAX_POSITIONS = 20;

/**
 * Delivers the story's request, and lets the loss begin at the message with this position. Only messages between servers count,
 * and with `server` only its own. Returns the link of that message. If there are too few messages, nothing is lost.
 */
export function beginWithLoss(story: Story, loss: Loss, position: number, server?: NodeId): Link | undefined {
  let count = 0;
  let failed: Link | undefined;
  story.run.route(loss.text, (from, to) => {
    if (from === to) return undefined;
    if (failed !== undefined) return loss.isLost([from, to], failed) ? [] : undefined;
    const isCounted = server === undefined || from === server || to === server;
    if (!isCounted || count++ < position) return undefined;
    failed = [from, to];
    return [];
  });
  story.begin();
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
      // Between servers, such a crash is a loss and a restart, which `sweepLosses` tries. It loses no message of a server to itself.
      crashesBeforeSends: plot.coordinator === 0,
    });
  });
}
