import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import type { ComponentChildren } from 'preact';
import { labName } from '../../../course/policy/lab-id.ts';
import { renderFile } from '../../../feedback/viewer/page/document.tsx';
import { SCRIPT } from '../../../feedback/viewer/page/script.ts';
import { STYLE } from '../../../feedback/viewer/page/style.ts';
import ACTIVITY_STYLE from './activity.css?inline';
import { type Activity, ActivityBar } from './activity.tsx';

export interface Page {
  readonly title: string;
  readonly body: ComponentChildren;
  /** It can be shown to the class, and has diagrams. */
  readonly isAnonymous?: true;
}

/** Renders a page as a single file without external resources. `path` is relative to the folder of the report. */
export function pageHtml(
  path: string,
  { title, body, isAnonymous }: Page,
  course: string,
  labs: readonly string[],
  activity?: Activity,
): string {
  const up = '../'.repeat(path.split('/').length - 1);
  const links = [
    ['index.html', 'Overview'],
    ...labs.map((lab) => [`labs/${lab}.html`, labName(lab)]),
    ['policy.html', 'Rules'],
  ];
  const content = (
    <>
      <a class="skip" href="#content">
        Skip to the content
      </a>
      <header class="nav">
        <strong>{course}</strong>
        <nav aria-label="Pages">
          {links.map(([target, text]) => (
            <a href={`${up}${target}`} aria-current={target === path ? 'page' : undefined}>
              {text}
            </a>
          ))}
        </nav>
        <search>
          <form action={`${up}index.html`}>
            <input
              type="search"
              name="q"
              aria-label="Find a student or group"
              placeholder="Find a student or group   /"
              autocomplete="off"
            />
          </form>
        </search>
      </header>
      <main id="content">
        {activity && !isAnonymous && <ActivityBar {...activity} />}
        {body}
      </main>
      {!isAnonymous && <footer>For staff only: this page contains personal data.</footer>}
    </>
  );
  return renderFile(`${title} – ${course}`, content, {
    style: STYLE,
    script: SCRIPT,
    ...(activity && {
      style: STYLE + ACTIVITY_STYLE,
      script: SCRIPT + readFileSync(builtFile('report.js'), 'utf8'),
      isServed: true,
    }),
  });
}
