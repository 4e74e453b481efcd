/** How the report and the exam's room answer a form. */
import type { Answer } from '../feedback/viewer/page/local-server.ts';
import type { Reply } from '../feedback/viewer/page/reply.ts';
import { systemReason } from '../files/system-fault.ts';
import { plainText } from '../plain-text.ts';

export function replyWith(reply: Reply): Answer {
  const message = reply.message && plainLines(reply.message);
  return { type: 'application/json', body: JSON.stringify({ ...reply, message }) };
}

/** Why something that a page sent was not saved. */
export function refusalOf(error: unknown): string {
  const reason = systemReason(error);
  if (reason !== undefined) return `Not saved: ${reason}. Fix that, and try again.`;
  return plainLines(error instanceof Error ? error.message : String(error));
}

function plainLines(text: string): string {
  return text
    .split('\n')
    .map((line) => plainText(line))
    .join('\n');
}
