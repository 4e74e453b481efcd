/** The markup and the styles that a site writes into the page's HTML. The handout can be read at once, and `main.tsx` fills the rest in place. */
// biome-ignore-all lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll each pane
import type { JSX } from 'preact';
import THEME from '../../feedback/viewer/page/theme.css?inline';
import type { Exercise } from '../exercise.ts';
import HANDOUT_STYLE from './handout.css?inline';
import { Bar } from './parts/bar.tsx';
import { firstSelection } from './parts/selection.ts';
import { Welcome } from './parts/welcome.tsx';
import SCREEN_STYLE from './screen.css?inline';

export const SHELL_STYLE: string = THEME + SCREEN_STYLE + HANDOUT_STYLE;

interface ShellProps {
  readonly exercise: Exercise;
  /** As HTML. */
  readonly handout: string;
}

/** The content of `<body>`. */
export function Shell({ exercise, handout }: ShellProps): JSX.Element {
  const selection = firstSelection(exercise);
  return (
    <>
      <header id="bar">
        <Bar exercise={exercise} selection={selection} />
      </header>
      <main id="screen">
        <article
          id="handout"
          aria-label="Handout"
          tabIndex={0}
          dangerouslySetInnerHTML={{ __html: handout }}
        />
        <section id="workbench" aria-label="Your code" tabIndex={-1}>
          <div class="waiting">
            <p>Loading the editor…</p>
            <p>
              It needs JavaScript and a web server, so it can't start if you opened this page as a file. The
              handout and its examples work anyway.
            </p>
          </div>
        </section>
        <section id="result" aria-label="Result" tabIndex={0}>
          <Welcome exercise={exercise} selection={selection} />
        </section>
      </main>
    </>
  );
}
