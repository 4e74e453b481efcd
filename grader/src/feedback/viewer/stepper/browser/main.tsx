import { render } from 'preact';
import { RUN_PAGE_STYLE } from '../../failure-page/style.ts';
import STEPPER_STYLE from './stepper.css?inline';
import { Stepper } from './stepper.tsx';

const style = document.createElement('style');
style.textContent = RUN_PAGE_STYLE + STEPPER_STYLE;
document.head.append(style);
const root = document.getElementById('root');
if (root !== null) render(<Stepper />, root);
