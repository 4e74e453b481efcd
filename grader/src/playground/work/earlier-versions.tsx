/** The content of the dialog that lists the versions which other files have replaced. */
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { downloadVersion, saveAs } from './actions.ts';
import type { TabWork } from './tab-work.ts';
import type { Version } from './versions.ts';

interface Props {
  readonly work: TabWork;
  readonly onRestore: (version: Version) => void;
}

export function EarlierVersions({ work, onRestore }: Props): JSX.Element {
  const { earlier, unreadable } = work;
  const intro = useRef<HTMLParagraphElement>(null);
  const remove = (version: Version): void => {
    if (!confirm(`Delete the version of ${timeOf(version)} for good?`)) return;
    work.delete(version);
    intro.current?.focus();
  };
  return (
    <>
      <p ref={intro} tabIndex={-1} class="soft">
        If you delete a file, or “Start over”, “Open files” or another tab replaces your code, it is kept
        here. Clearing this browser's data deletes all versions, so download what matters to you.
      </p>
      {earlier.length + unreadable.length === 0 && <p>There are none yet.</p>}
      <ul>
        {earlier.map((version) => (
          <li key={version.key} class="work-row">
            <span>
              <b>{timeOf(version)}</b>
              <br />
              Changes in {version.changes.map(({ path }) => path).join(', ')}
            </span>
            <button type="submit" onClick={() => onRestore(version)}>
              Restore
            </button>
            <button type="button" onClick={() => downloadVersion(work, version.changes)}>
              Download
            </button>
            <button type="button" onClick={() => remove(version)}>
              Delete
            </button>
          </li>
        ))}
        {unreadable.map(({ key, text }) => (
          <li key={key} class="work-row">
            <span>A version that this page can't read</span>
            <button type="button" onClick={() => saveAs(`${work.exercise.folder}-unreadable.txt`, text)}>
              Download as text
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

export function timeOf({ time }: Version): string {
  return new Date(time).toLocaleString('en', { dateStyle: 'medium', timeStyle: 'medium' });
}
