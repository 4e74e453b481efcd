/** What the two windows of an exam and their server tell each other. */
import * as z from 'zod';
import { HINTS } from '../../../feedback/questions/question.ts';
import { MARKS } from '../../gradebook/gradebook.ts';

const text = z.string().max(2000);

/** The open file, its first visible line, and the repair that is being typed. Both windows show the same. */
const View = z.object({ path: text, top: z.int(), chosen: text, text });
export type View = z.infer<typeof View>;

export const StudentAction = z.discriminatedUnion('type', [
  z.object({ type: z.literal('view'), view: View }),
  /** `at` is a line number and a path. */
  z.object({ type: z.literal('repair'), at: text, text }),
]);

export const Action = z.discriminatedUnion('type', [
  ...StudentAction.options,
  z.object({ type: z.literal('show'), id: text }),
  z.object({ type: z.literal('mark'), id: text, mark: z.enum(MARKS) }),
  z.object({ type: z.literal('hint'), id: text, hint: z.enum(HINTS) }),
  z.object({ type: z.literal('enter'), field: z.enum(['note', 'comment', 'outcome']), text: z.string() }),
  z.object({ type: z.literal('discard') }),
]);
export type Action = z.infer<typeof Action>;

export interface News {
  /** The new HTML of elements, by id. */
  readonly parts?: Readonly<Record<string, string>>;
  readonly view?: View | undefined;
  /** The note and the comment as this page last loaded or saved them. */
  readonly saved?: Readonly<Record<string, string>> | undefined;
  /** Another tab has changed the draft, so it may no longer have these texts. */
  readonly isOutdated?: boolean | undefined;
  /** The draft was discarded, so the page must load again. */
  readonly isStale?: boolean;
  /** The time on the clock, once it runs. */
  readonly seconds?: number | undefined;
}
