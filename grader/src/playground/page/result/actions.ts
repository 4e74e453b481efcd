/** What the result pane can ask of the rest of the page. */
import type { PageData } from '../../../feedback/viewer/failure-page/page-data.ts';
import type { RecordedRun } from '../parts/checks.ts';
import type { Handout } from '../parts/handout.ts';
import type { Selection } from '../parts/selection.ts';

export interface ResultActions {
  readonly handout: Handout;
  /** Without a word, all checks run. */
  readonly check: (only: string | undefined) => void;
  readonly goTo: (selection: Selection) => void;
  readonly openFailure: (name: string) => void;
  /** Records a run of a check that passed. */
  readonly runOf: (check: string) => Promise<RecordedRun>;
  /** Opens the viewer in the whole window, at a step or at the client history. */
  readonly showRun: (page: PageData, at?: number | 'history') => void;
}
