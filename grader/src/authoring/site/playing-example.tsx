/** An example on the front page. A style sheet uncovers its rows one by one, so it plays without a script. */
import type { JSX } from 'preact';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { HEADING, type Layout, layOut } from '../../feedback/picture/draw/layout.ts';
import { PictureView } from '../../feedback/picture/draw/picture-view.tsx';
import STACKED_STYLE from '../../feedback/picture/draw/stacked.css?inline';
import { PICTURE_STYLE } from '../../feedback/picture/draw/style.ts';
import { wholePicture } from '../../feedback/picture/picture.ts';
import type { Picture } from '../../feedback/picture/row.ts';
import { type PageData, runOf } from '../../feedback/viewer/failure-page/page-data.ts';
import { examplesPath } from './paths.ts';

/** These fit on the first screen. */
const MAX_ROWS = 8;
const SECONDS_PER_ROW = 1;
/** The finished picture stays as long as this many rows take. */
const REST_ROWS = 7;

export interface Showcase {
  readonly lab: Lab;
  readonly example: PageData;
  readonly picture: Picture;
}

/** Its name in an address. */
export function exampleName({ lesson }: PageData): string {
  return lesson?.requirements[0]?.id ?? 'correct';
}

/** The short example of a mistake with the most messages, or else the beginning of a correct run. */
export function chooseShowcase(
  labs: readonly { readonly lab: Lab; readonly examples: readonly PageData[] }[],
): Showcase | undefined {
  const all = labs.flatMap(({ lab, examples }) => examples.map((example) => ({ lab, example })));
  const short = all.flatMap(({ lab, example }) => {
    const picture = example.explanation?.picture;
    return picture && picture.rows.length <= MAX_ROWS ? { lab, example, picture } : [];
  });
  const arrowCount = ({ picture }: Showcase): number => picture.rows.flatMap(({ arrows }) => arrows).length;
  const [busiest] = short.sort((a, b) => arrowCount(b) - arrowCount(a));
  if (busiest !== undefined) return busiest;
  const [first] = all;
  const trace = first?.example.trace;
  if (first === undefined || trace === undefined) return undefined;
  return {
    ...first,
    picture: wholePicture(runOf({ ...first.example, trace }), trace.steps.slice(0, MAX_ROWS)),
  };
}

export function PlayingExample({ lab, example, picture }: Showcase): JSX.Element {
  return (
    <figure class="playing">
      <figcaption>
        <b>{example.lesson ? `A bug in ${labName(lab.manifest.id)}: ${example.title}` : example.title}</b>
        <span class="soft">Each node has a lane, time runs downward, and arrows are messages.</span>
      </figcaption>
      {layoutsOf(picture).map(([name, layout]) => (
        <div key={name} class={`drawing ${name}`}>
          <PictureView layout={layout} />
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
  const animations = layoutsOf(picture).map(([name, layout]) => animation(name, layout));
  return PICTURE_STYLE + STACKED_STYLE + animations.join('');
}

/** The style sheet shows one of them. */
function layoutsOf(picture: Picture): (readonly [name: string, layout: Layout])[] {
  return [
    ['wide', layOut(picture, 700)],
    ['narrow', layOut(picture, 320, 'stacked')],
  ];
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
