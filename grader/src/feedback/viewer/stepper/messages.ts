import { Choice, type SearchReport, type SessionView, type Trace } from 'harness/runtime';
import * as z from 'zod';
import type { PageData } from '../failure-page/page-data.ts';

const at = z.int().nonnegative();
const id = z.int();

/** A request from the page. */
export const PageRequest = z.discriminatedUnion('type', [
  z.strictObject({ id, type: z.literal('choose'), at, choice: Choice }),
  z.strictObject({ id, type: z.literal('view'), at }),
  /** Continues the search for a violation for a moment. The page repeats it until the search ends. */
  z.strictObject({ id, type: z.literal('search'), at }),
  z.strictObject({ id, type: z.literal('save') }),
  /** Switches to another exploration. */
  z.strictObject({ id, type: z.literal('open'), check: z.string().max(200) }),
]);
export type PageRequest = z.infer<typeof PageRequest>;

/** What the page shows. Only a step, a search that finds a violation, or a change of the code replaces it. */
export interface PageRun {
  /** The run so far, in the same form as on the page of a failure. */
  readonly page: PageData & { readonly trace: Trace };
  readonly view: Omit<SessionView, 'report'>;
  readonly explorations: readonly { readonly id: string; readonly title: string }[];
  /** The page hides the code of the reference solution until a button is pressed. */
  readonly isSolution: boolean;
}

/** A message to the page. An answer has the id of its request; an update has none. */
export interface PageNews {
  readonly id?: number | undefined;
  readonly run?: PageRun | undefined;
  readonly search?: SearchReport | undefined;
  /** Why a saved run or the run before a code change can't be followed to its end. */
  readonly stopped?: string | undefined;
  readonly error?: string | undefined;
  /** The page of the saved run, and the command that repeats it. */
  readonly saved?: { readonly picture: string; readonly command: string } | undefined;
}
