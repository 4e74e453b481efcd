import type { JSX, TargetedMouseEvent } from 'preact';
import type { PageData } from '../page-data.ts';

/** The example that the address names, as in `?example=4.7`. Otherwise, the run that the page was written for. */
export function chosenPage(data: PageData): PageData {
  const { examples } = data;
  const id = new URLSearchParams(location.search).get('example');
  const chosen = examples?.find((page) => idsOf(page).some((one) => one === id));
  return examples && chosen ? { ...chosen, examples } : data;
}

/** Links to all examples in this file. */
export function ExampleMenu({ data: { examples, check } }: { readonly data: PageData }): JSX.Element | null {
  if (examples === undefined) return null;
  return (
    <details class="examples">
      <summary>What goes wrong without each rule: all examples</summary>
      <nav aria-label="Examples">
        {examples.map((page) => (
          <a
            key={page.check}
            href={`?example=${idsOf(page)[0]}`}
            onClick={followInPlace}
            aria-current={page.check === check ? 'page' : undefined}
          >
            <b>{page.lesson ? page.check : 'Correct run'}</b> {page.title}
          </a>
        ))}
      </nav>
    </details>
  );
}

/** Changes the address without loading the page again: the command that served it may have ended. */
function followInPlace(event: TargetedMouseEvent<HTMLAnchorElement>): void {
  if (location.protocol === 'file:' || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  history.pushState(null, '', event.currentTarget.href);
  window.dispatchEvent(new PopStateEvent('popstate'));
  window.scrollTo(0, 0);
}

function idsOf({ lesson }: PageData): readonly string[] {
  return lesson?.requirements.map(({ id }) => id) ?? ['correct'];
}
