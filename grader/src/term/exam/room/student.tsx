import type { SourceFile } from 'harness/runtime';
import { plainText } from '../../../plain-text.ts';
import { Given } from '../exhibits.tsx';
import type { Asked } from '../question.ts';
import { Files, renderRoom, SteppedRun } from './parts.tsx';

/** All that the student's window gets. */
export interface Shown {
  readonly asked: Asked;
  /** With the planted bug, if the question has one. */
  readonly files: readonly SourceFile[];
}

const SCRIPT = `
const { version } = document.querySelector('main').dataset;
every(500, async () => (await ask('version')) !== version && location.reload());
document.querySelector('.chosen')?.scrollIntoView({ block: 'center' });
const form = document.querySelector('form');
if (form) {
  for (const line of all('.line'))
    line.onclick = () => {
      choose(line);
      [, form.line.value, form.path.value] = /(\\d+) (.*)/.exec(line.dataset.at);
      form.text.value = line.querySelector('code').textContent.trim();
      form.text.focus();
    };
  form.onsubmit = async (event) => {
    event.preventDefault();
    form.result.value = 'Running…';
    form.result.value = await ask('repair', new FormData(form));
  };
}`;

export function studentWindow(shown: Shown | undefined, version: number): string {
  const { question = 'Please wait for a question.', given, trace, kind, snippet } = shown?.asked ?? {};
  return renderRoom(
    'Oral exam',
    <main class="room" data-version={version}>
      <div class="asked">
        <h2>{plainText(question)}</h2>
        <Given lines={given} />
        {trace && <SteppedRun trace={trace} />}
      </div>
      <div>
        {kind === 'planted-bug' && (
          <form class="repair">
            <input type="hidden" name="path" />
            <input type="hidden" name="line" />
            <label>
              Click a line, and repair it here
              <input class="wide" name="text" autocomplete="off" spellcheck={false} />
            </label>
            <button type="submit" class="primary">
              Run the check
            </button>
            <output name="result" />
          </form>
        )}
        <Files files={shown?.files ?? []} at={snippet} />
      </div>
    </main>,
    SCRIPT,
  );
}
