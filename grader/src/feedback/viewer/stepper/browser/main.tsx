import { render } from 'preact';
import { PICTURE_STYLE } from '../../../picture/draw/style.ts';
import CODE_STYLE from '../../code/code.css?inline';
import PAGE_STYLE from '../../failure-page/run-page.css?inline';
import LOG_STYLE from '../../logs/logs.css?inline';
import THEME from '../../page/theme.css?inline';
import STATE_STYLE from '../../states/states.css?inline';
import STEPPER_STYLE from './stepper.css?inline';
import { Stepper } from './stepper.tsx';

const style = document.createElement('style');
style.textContent = THEME + PICTURE_STYLE + CODE_STYLE + LOG_STYLE + STATE_STYLE + PAGE_STYLE + STEPPER_STYLE;
document.head.append(style);
const root = document.getElementById('root');
if (root !== null) render(<Stepper />, root);
