import LEGEND_STYLE from '../../picture/draw/legend.css?inline';
import { PICTURE_STYLE } from '../../picture/draw/style.ts';
import CODE_STYLE from '../code/code.css?inline';
import EXPLANATION_STYLE from '../explanation/explanation.css?inline';
import REPORT_STYLE from './report.css?inline';
import REPORT_MEDIA_STYLE from './report-media.css?inline';
import THEME from './theme.css?inline';

/** The style sheet of reports. */
export const STYLE: string =
  THEME + REPORT_STYLE + CODE_STYLE + PICTURE_STYLE + LEGEND_STYLE + EXPLANATION_STYLE + REPORT_MEDIA_STYLE;
