import type { JSX, TargetedMouseEvent } from 'preact';
import { label } from '../../../../plain-text.ts';
import type { PageData } from '../page-data.ts';

/** The example that the address names, as in `?example=4.7`, if it exists. Without a name, the run that the page was written for. */
export function chosenPage(data: PageData): PageData | undefined {
  const { examples } = data;
  const id = namedExample();
  if (examples === undefined || id === '') return data;
  const chosen = examples.find((page) => idsOf(page).includes(id));
  return chosen && { ...chosen, examples };
}

function namedExample(): string {
  return new URLSearchParams(location.search).get('example') ?? '';
}

/** The page for an address that names an example which this file lacks. */
export function MissingExample({
  data: { lab, site, examples = [] },
}: {
  readonly data: PageData;
}): JSX.Element {
  return (
    <main class="missing examples">
      <p class="crumbs">{site ? <a href={site.handoutUrl}>{label(lab, 100)}</a> : label(lab, 100)}</p>
      <h1>{`There is no example "${label(namedExample(), 30)}"`}</h1>
      <p>This lab has these examples:</p>
      <ExampleLinks examples={examples} />
    </main>
  );
}

/** Links to all examples in this file, if it has others. */
export function ExampleMenu({
  data: { examples = [], check },
}: {
  readonly data: PageData;
}): JSX.Element | null {
  if (examples.length <= 1) return null;
  return (
    <details class="examples">
      <summary>All examples</summary>
      <ExampleLinks examples={examples} current={check} />
    </details>
  );
}

interface LinksProps {
  readonly examples: readonly PageData[];
  readonly current?: string;
}

function ExampleLinks({ examples, current }: LinksProps): JSX.Element {
  return (
    <nav aria-label="Examples">
      {examples.map((page) => (
        <a
          key={page.check}
          href={`?example=${idsOf(page)[0]}`}
          onClick={followInPlace}
          aria-current={page.check === current ? 'page' : undefined}
        >
          <b>{page.lesson ? page.check : 'Correct run'}</b> {page.title}
        </a>
      ))}
    </nav>
  );
}

/** Changes the address without loading the page again: the command that served it may have ended. */
function followInPlace(event: TargetedMouseEvent<HTMLAnchorElement>): void {
  if (location.protocol === 'file:' || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  history.pushState(null, '', event.currentTarget.href);
  window.dispatchEvent(new PopStateEvent('popstate'));
}

function idsOf({ lesson }: PageData): readonly string[] {
  return lesson?.requirements.map(({ id }) => id) ?? ['correct'];
}
