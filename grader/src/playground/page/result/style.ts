import DEBUGGER_STYLE from '../../../feedback/viewer/debugger/debugger.css?inline';
import EXPLANATION_STYLE from '../../../feedback/viewer/explanation/explanation.css?inline';
import { RUN_PAGE_STYLE } from '../../../feedback/viewer/failure-page/style.ts';
import HISTORY_STYLE from '../../../feedback/viewer/history/history.css?inline';
import OVERLAY_STYLE from '../parts/overlay.css?inline';
import PANE_STYLE from './result.css?inline';

/** The viewer's styles are written for a page of its own. Nested in `.viewer`, they leave the handout and the editor alone. */
export const RESULT_STYLE: string = `.viewer{${RUN_PAGE_STYLE}${EXPLANATION_STYLE}${HISTORY_STYLE}${DEBUGGER_STYLE}}${PANE_STYLE}${OVERLAY_STYLE}`;
