/** What the examiner's page and the student's window have in common. */
import type { Trace } from 'harness/trace';
import type { ComponentChildren, JSX } from 'preact';
import { CodeView } from '../../../feedback/viewer/code/code-view.tsx';
import { linesOf } from '../../../feedback/viewer/code/excerpts.ts';
import { CODE_STYLE } from '../../../feedback/viewer/code/style.ts';
import { DIAGRAM_STYLE } from '../../../feedback/viewer/diagram/index.ts';
import { renderFile } from '../../../feedback/viewer/page/document.tsx';
import { THEME } from '../../../feedback/viewer/page/theme.ts';
import { Run } from '../exhibits.tsx';

const STYLE = `${THEME}${DIAGRAM_STYLE}${CODE_STYLE}
.room{display:grid;grid-template-columns:minmax(0,1fr) minmax(0,1fr);height:100vh}.room>*{overflow:auto;padding:16px 22px}
.room>:last-child{border-left:1px solid var(--line);background:var(--panel)}
.queue{max-width:900px;margin:0 auto;padding:20px}table{border-collapse:collapse;width:100%}th,td{padding:7px 12px 7px 0;text-align:left;border-bottom:1px solid var(--line)}
p,ul,figure{margin:6px 0}pre{white-space:pre-wrap;overflow-wrap:anywhere}
.question{border:1px solid var(--line);border-radius:8px;margin:6px 0;padding:8px 12px}.question[open]{border-color:var(--link)}summary{cursor:pointer}
.question:has(input:checked):not([open]){color:var(--soft)}.key{background:var(--warn-bg);border-radius:6px;padding:6px 10px 6px 26px;overflow-wrap:anywhere}
fieldset{border:0;padding:0;margin:8px 0;display:flex;flex-wrap:wrap;gap:16px}textarea,.wide{display:block;width:100%;margin:2px 0 8px}.wide{font-family:var(--mono)}
figure svg{max-width:100%;height:auto}figure details{display:none}.event.later{opacity:.25}output{display:block;white-space:pre-wrap;overflow-wrap:anywhere;font:13px/1.5 var(--mono)}
.repair{position:sticky;top:-16px;background:var(--panel);padding:8px 0;z-index:1}`;

const SCRIPT = `
const all = (selector, within = document) => [...within.querySelectorAll(selector)];
const ask = async (path, fields) => (await fetch(path, fields && { method: 'POST', body: new URLSearchParams(fields) })).text();
const every = (ms, action) => setTimeout(() => action().catch(() => {}).then(() => every(ms, action)), ms);
const isTyping = ({ target, ctrlKey, metaKey, altKey }) => ctrlKey || metaKey || altKey || target.matches('textarea, input:not([type=radio])');
function choose(line) {
  for (const other of all('.line.chosen')) other.classList.remove('chosen');
  line?.classList.add('chosen');
}
function step(run, by) {
  if (!run) return;
  const lines = all('figure li', run);
  const index = Math.max(0, Math.min(lines.length - 1, Number(run.dataset.index ?? -1) + by));
  const now = Number.parseInt(lines[index].textContent, 10);
  run.dataset.index = index;
  run.querySelector('output').textContent = lines[index].textContent;
  for (const event of all('[data-step]', run)) {
    event.classList.toggle('selected', Number(event.dataset.step) === now);
    event.classList.toggle('later', Number(event.dataset.step) > now);
  }
}
for (const button of all('[data-by]')) button.onclick = () => step(button.closest('.run'), Number(button.dataset.by));
addEventListener('keydown', (event) => {
  const by = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (by === undefined || isTyping(event)) return;
  event.preventDefault();
  step(document.querySelector('.question[open] .run, .asked .run'), by);
});`;

export function renderRoom(title: string, content: ComponentChildren, script = ''): string {
  return renderFile(title, content, { style: STYLE, script: SCRIPT + script, isServed: true });
}

export function SteppedRun({ trace }: { readonly trace: Trace }): JSX.Element {
  return (
    <div class="run">
      <button type="button" data-by="-1">
        ← Back
      </button>{' '}
      <button type="button" data-by="1">
        Next step →
      </button>
      <output />
      <Run trace={trace} />
    </div>
  );
}

interface File {
  readonly path: string;
  readonly text: string;
  readonly authors?: readonly string[];
}

/** The whole code. An author is named at the first of their lines. */
export function Files({
  files,
  at,
}: {
  readonly files: readonly File[];
  readonly at?: { path: string; marked?: number | undefined } | undefined;
}): JSX.Element {
  const excerpts = files.map(({ path, text, authors = [] }) => {
    const lines = linesOf(text.trimEnd(), path === at?.path ? at.marked : undefined);
    const authorOf = (i: number): string => (authors[i] === authors[i - 1] ? '' : authors[i] || '?');
    return {
      path,
      parts: [authors.length > 0 ? lines.map((line, i) => ({ ...line, author: authorOf(i) })) : lines],
    };
  });
  return <CodeView excerpts={excerpts} />;
}
