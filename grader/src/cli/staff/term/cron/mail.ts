/** Each need for a person is mailed when it is new, and then once a week. A need that ends is forgotten, so it is new if it comes back. */

import { sha256 } from '../../../../files/hash.ts';
import { plainText } from '../../../../plain-text.ts';
import type { Need } from '../../../../term/status/staff/need.ts';
import { readRuns, recordRuns } from '../../../../term/status/staff/runs.ts';

/** Half a day short of a week, because a daily run doesn't always take equally long. */
const REPEAT_MS = 6.5 * 86_400_000;

/**
 * A run that `hasFailed` in part may have missed needs, so it ends none. Its error stands for the steps that it couldn't do.
 * The mail is recorded last, so a killed run can repeat it, but not lose it.
 */
export function mailNeeds(
  folder: string,
  needs: readonly Need[],
  hasFailed: boolean,
  send: (text: string) => void,
): void {
  const now = Date.now();
  const { mailed: before = {} } = readRuns(folder);
  const hashesOf = ({ keys }: Need): string[] => keys.map((key) => sha256(key).slice(0, 16));
  const mailedAt = (hash: string): number => before[hash] ?? 0;
  const due = needs
    .filter((need) => !(hasFailed && need.isForDeadline))
    .filter((need) =>
      hashesOf(need).some((hash) =>
        need.isMailedOnce ? mailedAt(hash) === 0 : now - mailedAt(hash) > REPEAT_MS,
      ),
    );
  const texts = new Set(due.map(({ lines }) => lines.join('\n')));
  const paragraphs = hasFailed
    ? [
        "Today's run failed, so students may be waiting for news, and this list may be out of date:",
        ...texts,
        'Fix this error first:',
      ]
    : ['The labs need your attention:', ...texts];
  if (texts.size > 0) send(plainText(paragraphs.join('\n\n')));
  const sent = new Set(due.flatMap(hashesOf));
  const times = needs.flatMap(hashesOf).map((hash) => [hash, sent.has(hash) ? now : mailedAt(hash)]);
  recordRuns(folder, { mailed: { ...(hasFailed ? before : {}), ...Object.fromEntries(times) } });
}
