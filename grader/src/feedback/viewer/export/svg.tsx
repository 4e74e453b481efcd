import { renderToString } from 'preact-render-to-string';
import { layOut } from '../../picture/draw/layout.ts';
import { PictureView } from '../../picture/draw/picture-view.tsx';
import { PICTURE_STYLE } from '../../picture/draw/style.ts';
import type { Picture } from '../../picture/row.ts';
import THEME from '../page/theme.css?inline';

/** Still readable when GitHub scales it to its column. */
const WIDTH = 1100;

/** A standalone file with its styles, and without scripts. */
export function pictureSvg(picture: Picture, maxWidth: number = WIDTH): string {
  const svg = renderToString(<PictureView layout={layOut(picture, maxWidth)} hasCaption />);
  return svg.replace(/^<svg[^>]*>/, (tag) => `${tag}<style>${THEME}${PICTURE_STYLE}</style>`);
}
