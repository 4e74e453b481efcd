/** What a server and the script of its forms tell each other. A refusal is plain text with the status 400. */

/** The script adds this field to a form, to get a `Reply` instead of the next page. */
export const WANTS_REPLY = 'reply';

/** The result of a form. Only the tab that sent the form gets it. */
export interface Reply {
  /** The page to show next, relative to this one. By default, this one is loaded again. */
  readonly next?: string | undefined;
  /** The next page shows this once. */
  readonly message?: string | undefined;
  /** The tab lists this on each page, with its Undo button. */
  readonly change?: { readonly id: string; readonly html: string } | undefined;
  /** The id of a change that is no longer listed. */
  readonly undone?: string | undefined;
  /** The id of work that goes on in the background. If that fails, pages have a hidden element with this `data-task`. */
  readonly task?: string | undefined;
}
