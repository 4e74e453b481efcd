import LEGEND_STYLE from '../../picture/draw/legend.css?inline';
import STACKED_STYLE from '../../picture/draw/stacked.css?inline';
import { PICTURE_STYLE } from '../../picture/draw/style.ts';
import CODE_STYLE from '../code/code.css?inline';
import LOG_STYLE from '../logs/logs.css?inline';
import THEME from '../page/theme.css?inline';
import STATE_STYLE from '../states/states.css?inline';
import CONTROL_STYLE from './controls.css?inline';
import LAYOUT from './layout.css?inline';
import PANE_STYLE from './panes.css?inline';

/** The style sheet that examples, failures and the stepper share. */
export const RUN_PAGE_STYLE: string =
  THEME +
  CODE_STYLE +
  PICTURE_STYLE +
  LEGEND_STYLE +
  LOG_STYLE +
  STATE_STYLE +
  CONTROL_STYLE +
  PANE_STYLE +
  STACKED_STYLE +
  LAYOUT;
