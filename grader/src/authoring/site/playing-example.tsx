/** An example on the front page. A style sheet uncovers its rows one by one, so it plays without a script. */
import type { JSX } from 'preact';
import type { Lab } from '../../course/catalogue.ts';
import { HEADING, type Layout, layOut } from '../../feedback/picture/draw/layout.ts';
import { PictureView } from '../../feedback/picture/draw/picture-view.tsx';
import { PICTURE_STYLE } from '../../feedback/picture/draw/style.ts';
import { wholePicture } from '../../feedback/picture/picture.ts';
import type { Picture } from '../../feedback/picture/row.ts';
import { type PageData, runOf } from '../../feedback/viewer/failure-page/page-data.ts';
import { examplesPath } from './paths.ts';

/** Enough for a story, and few enough for the first screen. */
const ROWS = { min: 5, max: 9 };
/** In px. The style sheet shows one of the two pictures. */
const WIDTHS = { wide: 620, narrow: 320 };
const SECONDS_PER_ROW = 1.3;
/** The finished picture stays as long as this many rows take. */
const REST_ROWS = 4;

export interface Showcase {
  readonly lab: Lab;
  readonly example: PageData;
  readonly picture: Picture;
}

/** Its name in an address. */
export function exampleName({ lesson }: PageData): string {
  return lesson?.requirements[0]?.id ?? 'correct';
}

/** The first short example of a mistake, or else the beginning of a correct run. */
export function chooseShowcase(
  labs: readonly { readonly lab: Lab; readonly examples: readonly PageData[] }[],
): Showcase | undefined {
  const all = labs.flatMap(({ lab, examples }) => examples.map((example) => ({ lab, example })));
  for (const { lab, example } of all) {
    const picture = example.explanation?.picture;
    if (picture && picture.rows.length >= ROWS.min && picture.rows.length <= ROWS.max)
      return { lab, example, picture };
  }
  const [first] = all;
  const trace = first?.example.trace;
  if (first === undefined || trace === undefined) return undefined;
  return {
    ...first,
    picture: wholePicture(runOf({ ...first.example, trace }), trace.steps.slice(0, ROWS.max)),
  };
}

export function PlayingExample({ lab, example, picture }: Showcase): JSX.Element {
  return (
    <figure class="playing">
      <figcaption>
        <b>{example.title}</b>
        <span class="soft">Each node has a lane, time runs downward, and arrows are messages.</span>
      </figcaption>
      {Object.entries(WIDTHS).map(([name, width]) => (
        <div key={name} class={`drawing ${name}`}>
          <PictureView layout={layOut(picture, width)} />
          <div class="cover" />
        </div>
      ))}
      <p class="actions">
        <a href={`${examplesPath(lab.manifest.id)}?example=${exampleName(example)}`}>
          Step through it yourself
        </a>
        <label>
          <input type="checkbox" /> Pause
        </label>
      </p>
    </figure>
  );
}

export function playingStyle({ picture }: Showcase): string {
  const animations = Object.entries(WIDTHS).map(([name, width]) => animation(name, layOut(picture, width)));
  return PICTURE_STYLE + animations.join('');
}

/** Moves the cover's upper edge below one row after the other. */
function animation(name: string, { rows, height }: Layout): string {
  const beats = rows.length + REST_ROWS;
  const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(2)}%`;
  const tops = [...rows.slice(1).map(({ top }) => top), height];
  const frames = tops.map(
    (top, i) => `${percent(i, beats)}{top:${percent(HEADING + top, HEADING + height)}}`,
  );
  const seconds = (beats * SECONDS_PER_ROW).toFixed(1);
  return `@keyframes ${name}{${frames.join('')}}.${name} .cover{animation-name:${name};animation-duration:${seconds}s}`;
}
