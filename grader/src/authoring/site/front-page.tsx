/** The first page of a site: what it is, an example that plays, a first task, and the labs. */
import type { JSX } from 'preact';
import { hasSockets, type Lab } from '../../course/catalogue.ts';
import { NOTICES } from '../../course/tool.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import { ZIPPED_FOLDER } from './folder-zip.ts';
import STYLE from './front-page.css?inline';
import { addressOf, type Pages, pagePath } from './links.ts';
import {
  ASSETS,
  examplesPath,
  FOLDER_ZIP,
  handoutPath,
  INDEX,
  LABS_ANCHOR,
  LOCAL_ANCHOR,
  MANUAL,
  RULES,
  solvePath,
  TUTORIAL,
} from './paths.ts';
import { chooseShowcase, exampleName, PlayingExample, playingStyle } from './playing-example.tsx';
import type { SiteSource } from './source.ts';
import { titleOfLab } from './tasks.ts';
import { TEXT_STYLE, titleOf } from './text-page.tsx';

/** As in `docs/README.md`. Pages that a course adds come last. */
const READING_ORDER: readonly string[] = [
  'getting-started',
  'your-computer',
  'in-a-browser',
  'typescript',
  'tutorial',
  'env',
  'runs',
  'own-tests',
  'cluster',
];

export interface LabEntry {
  readonly lab: Lab;
  readonly examples: readonly PageData[];
  /** What the lab is about, as HTML. */
  readonly summary: string;
}

interface Contents {
  readonly source: SiteSource;
  readonly labs: readonly LabEntry[];
  readonly pages: Pages;
}

export function renderFrontPage(contents: Contents): string {
  const { source, labs, pages } = contents;
  const showcase = chooseShowcase(labs);
  const body = (
    <>
      <main>
        <div class="hero">
          <Introduction {...contents} />
          {showcase && <PlayingExample {...showcase} />}
        </div>
        <h2 id={LABS_ANCHOR}>The labs</h2>
        <div class="labs">
          {labs.map((entry) => (
            <LabRow key={entry.lab.manifest.id} {...entry} />
          ))}
        </div>
        <div class="further">
          <OnYourComputer isCourse={source.isCourse} />
          <Manual pages={pages} />
        </div>
      </main>
      <footer>
        <a href={ASSETS + NOTICES}>Licenses of the software on this site</a>
      </footer>
    </>
  );
  const style = TEXT_STYLE + STYLE + (showcase ? playingStyle(showcase) : '');
  return renderFile(source.title, body, { style });
}

function Introduction({ source: { title, isCourse }, pages }: Contents): JSX.Element {
  const primer = `${MANUAL}typescript.html`;
  return (
    <div class="introduction">
      <h1>{title}</h1>
      <p class="lead">
        Programming labs in which you write the nodes of a distributed system. A simulator loses their
        messages and crashes them. When your code fails, you see a picture of the few steps that broke it.
      </p>
      <p>
        {isCourse
          ? 'They are for the students of this course. '
          : 'They are for students, and for programmers who want to know how such systems work. '}
        You write in <b>TypeScript</b>.
        {pages.has(primer) && (
          <>
            {' '}
            If you know another language, <a href={primer}>one page</a> is enough.
          </>
        )}
      </p>
      {pages.has(solvePath(TUTORIAL)) && (
        <p>
          <a href={solvePath(TUTORIAL)} class="button primary start">
            Fix your first bug
          </a>
        </p>
      )}
      <p class="soft">
        {pages.has(solvePath(TUTORIAL)) && 'It takes a few minutes. '}
        You install nothing, and your code stays in your browser.
        {isCourse && (
          <>
            {' '}
            Nothing is submitted from here. See <a href={pagePath(RULES)}>the course's rules</a>.
          </>
        )}
      </p>
    </div>
  );
}

function LabRow({ lab, examples, summary }: LabEntry): JSX.Element {
  const { id } = lab.manifest;
  const handout = addressOf(handoutPath(lab.manifest), INDEX);
  return (
    <section>
      <h3>
        <a href={handout}>{titleOfLab(lab)}</a>
      </h3>
      <p dangerouslySetInnerHTML={{ __html: summary }} />
      <p class="actions">
        <a href={solvePath(id)} class="button">
          {hasSockets(lab) ? 'Solve on your computer' : 'Solve in your browser'}
        </a>
        <a href={handout}>Read the handout</a>
        {examples.length > 0 && <a href={examplesPath(id)}>Watch a run</a>}
      </p>
      {examples.length > 1 && (
        <details>
          <summary>{`All ${examples.length} examples`}</summary>
          <ul>
            {examples.map((example) => (
              <li key={example.check}>
                <a href={`${examplesPath(id)}?example=${exampleName(example)}`}>
                  <b>{example.lesson ? example.check : 'Correct run'}</b> {example.title}
                </a>
              </li>
            ))}
          </ul>
        </details>
      )}
    </section>
  );
}

function OnYourComputer({ isCourse }: { readonly isCourse: boolean }): JSX.Element {
  return (
    <section>
      <h2 id={LOCAL_ANCHOR}>On your computer</h2>
      <p>
        With Node.js and a terminal, you can also use your own editor, write your own tests, and run your
        nodes as real processes.
      </p>
      {isCourse ? (
        <p>
          Your course gives you a repository with the labs and all commands, and you submit from there. To
          bring along code from this site, download it on the lab's page.
        </p>
      ) : (
        <>
          <p>
            <a href={FOLDER_ZIP}>Download the labs' folder</a>, unpack it, and run the commands below. To
            bring along code from this site, download the folder on a lab's page instead.
          </p>
          <pre>
            <code>{`cd ${ZIPPED_FOLDER}\nnpm ci\nnpm start`}</code>
          </pre>
        </>
      )}
    </section>
  );
}

function Manual({ pages }: { readonly pages: Pages }): JSX.Element {
  const listed = [...pages]
    .filter(([path]) => path.startsWith(MANUAL))
    .sort(([a], [b]) => placeInManual(a) - placeInManual(b));
  return (
    <section>
      <h2 id="the-manual">The manual</h2>
      <ul class="manual">
        {listed.map(([path, html]) => (
          <li key={path}>
            <a href={addressOf(path, INDEX)}>{titleOf(html) ?? path}</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

function placeInManual(path: string): number {
  const place = READING_ORDER.findIndex((name) => path === `${MANUAL}${name}.html`);
  return place === -1 ? READING_ORDER.length : place;
}
