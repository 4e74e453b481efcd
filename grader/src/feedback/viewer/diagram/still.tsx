import { formatTrace } from 'harness/trace';
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { THEME } from '../page/theme.ts';
import { Diagram } from './diagram.tsx';
import { label } from './label.ts';
import { layOut } from './layout.ts';
import type { Picture } from './picture.ts';
import { DIAGRAM_STYLE } from './style.ts';

/** A static diagram shows at most this many steps, the last ones. */
const MAX_STEPS = 400;

/** Renders a picture as a standalone SVG file with its styles and without scripts. Messages are escaped. */
export function diagramSvg(picture: Picture, maxSteps = MAX_STEPS): string {
  const layout = layOut(lastSteps(picture, maxSteps));
  const svg = renderToString(<Diagram layout={layout} name={nameOf(picture)} />);
  return svg.replace(/^(<svg[^>]*>)/, (tag) => `${tag}<style>${THEME}${DIAGRAM_STYLE}</style>`);
}

/** A diagram for static pages, with a list of the same events. The page must include `THEME` and `DIAGRAM_STYLE`. */
export function DiagramFigure({
  picture,
  maxSteps = MAX_STEPS,
  isNumbered = false,
}: {
  readonly picture: Picture;
  readonly maxSteps?: number | undefined;
  readonly isNumbered?: boolean;
}): JSX.Element {
  const { trace } = lastSteps(picture, maxSteps);
  const left = picture.trace.steps.length - trace.steps.length;
  return (
    <figure class="picture">
      <div style="overflow-x: auto">
        <Diagram layout={layOut({ ...picture, trace })} name={nameOf(picture)} isNumbered={isNumbered} />
      </div>
      <figcaption>
        {left > 0 ? <p>{`The first ${left} of ${picture.trace.steps.length} steps are left out.`}</p> : null}
        <details>
          <summary>The same as a list</summary>
          <ol style="list-style: none">
            {formatTrace(trace).map((line, i) => (
              <li key={trace.steps[i]?.step}>{label(line, 400)}</li>
            ))}
          </ol>
        </details>
      </figcaption>
    </figure>
  );
}

function lastSteps(picture: Picture, count: number): Picture {
  const { trace } = picture;
  return {
    ...picture,
    trace: { ...trace, steps: trace.steps.slice(Math.max(0, trace.steps.length - count)) },
  };
}

function nameOf({ trace, wrong }: Picture): string {
  const name = `Space-time diagram of ${trace.steps.length} steps of ${trace.nodes.length} nodes.`;
  return wrong === undefined
    ? name
    : `${name} First wrong step: ${wrong.step}. ${label(wrong.text ?? '', 200)}`;
}
