import { FONT_SIZE } from './measure.ts';
import RULES from './picture.css?inline';

/** picture.css has the classes `c0` to `c6`. */
const COLOR_COUNT = 7;

export function colorClass(color: number): string {
  return `c${color % COLOR_COUNT}`;
}

/** The font size is set here, because the layout measures text with the same number. */
export const PICTURE_STYLE: string = `.picture{--picture-font-size:${FONT_SIZE}px}${RULES}`;
