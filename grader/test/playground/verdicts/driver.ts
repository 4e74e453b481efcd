/** A page that checks the files that its server gives it with a site's workers, and posts the result back. So any browser will do. */
import { failuresWithPages } from '../../../src/feedback/viewer/page-of.ts';
import { Checker } from '../../../src/playground/checking/checker.ts';

/** Each takes seconds, and a bug can fail dozens of checks. */
const MAX_OPENED = 3;

async function checkOrder() {
  const { id, files, only } = await (await fetch('/order')).json();
  const page = new DOMParser().parseFromString(await (await fetch(`${id}.html`)).text(), 'text/html');
  const checker = new Checker(JSON.parse(page.getElementById('exercise').textContent));
  const { signal } = new AbortController();
  const { result } = await checker.check(files, { only }, () => {}, signal);
  // The page shrinks the other failures only when a visitor opens them.
  const unshrunk = [...failuresWithPages(result)].flatMap(([name, { failure }]) =>
    failure.run?.isUnshrunk ? name : [],
  );
  const opened = {};
  for (const name of unshrunk.slice(0, MAX_OPENED)) opened[name] = await checker.runOf(name, signal);
  return { result, unshrunk, opened };
}

const answer = await checkOrder().catch((error) => ({ error: `${error}\n${error.stack}` }));
await fetch('/answer', { method: 'POST', body: JSON.stringify(answer) });
// Each order gets a new checker, which remembers no failures.
location.reload();
