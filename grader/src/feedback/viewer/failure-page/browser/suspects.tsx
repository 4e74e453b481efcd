import type { JSX } from 'preact';
import { CodeView } from '../../code/code-view.tsx';
import { label } from '../../diagram/index.ts';
import type { PageData } from '../page-data.ts';

interface SuspectsProps extends Pick<PageData, 'suspects' | 'files' | 'folder'> {
  readonly isOpen: boolean;
}

/** The lines that probably caused the failure, the most likely one first. */
export function Suspects({ suspects, files = {}, folder, isOpen }: SuspectsProps): JSX.Element | null {
  if (suspects === undefined) return null;
  if (suspects.length === 0)
    return <p class="suspects soft">The line that caused this failure is unknown.</p>;
  return (
    <details class="suspects" open={isOpen}>
      <summary>{suspects.length === 1 ? 'Likely cause' : 'Likely causes, the most likely first'}</summary>
      {suspects.map(({ path, line, endLine = line, reason }, i) =>
        Object.hasOwn(files, path) ? (
          <CodeView
            key={i}
            files={files}
            folder={folder}
            marks={[{ path, line, endLine, note: reason, isWrong: i === 0 }]}
          />
        ) : (
          <p key={i}>{label(`${path}:${line} ${reason}`, 400)}</p>
        ),
      )}
    </details>
  );
}
