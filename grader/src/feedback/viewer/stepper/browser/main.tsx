import { render } from 'preact';
import { PICTURE_STYLE } from '../../../picture/draw/style.ts';
import { CODE_STYLE } from '../../code/style.ts';
import { PAGE_STYLE } from '../../failure-page/page-style.ts';
import { THEME } from '../../page/theme.ts';
import { Stepper } from './stepper.tsx';
import { STEPPER_STYLE } from './style.ts';

const style = document.createElement('style');
style.textContent = THEME + PICTURE_STYLE + CODE_STYLE + PAGE_STYLE + STEPPER_STYLE;
document.head.append(style);
const root = document.getElementById('root');
if (root !== null) render(<Stepper />, root);
