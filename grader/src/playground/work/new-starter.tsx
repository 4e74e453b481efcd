/** The content of the dialog that shows the site's text of the files that both she and the site have changed. */
import type { JSX } from 'preact';
import { textAt } from './changes.ts';
import type { TabWork } from './tab-work.ts';

export function NewStarter({ work }: { readonly work: TabWork }): JSX.Element {
  const { starter, given } = work.exercise;
  return (
    <>
      {work.outdated.map(({ path, text: own }) => {
        const text = textAt(starter, path);
        const isGiven = given.includes(path);
        return (
          <div key={path}>
            <h3>{path}</h3>
            <p>
              {isGiven && 'This is now a given file, so the editor has the text of the site. Yours was:'}
              {!isGiven && text === null && 'The starter code no longer has this file. Yours stays.'}
              {!isGiven && text !== null && 'Your file stays as it is. Copy what you need from this one:'}
            </p>
            {(isGiven ? own : text) !== null && (
              <textarea
                readOnly
                aria-label={path}
                rows={14}
                wrap="off"
                value={(isGiven ? own : text) ?? ''}
              />
            )}
          </div>
        );
      })}
    </>
  );
}
