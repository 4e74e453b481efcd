import type { JSX } from 'preact';
import { plainText } from '../../plain-text.ts';
import type { Marks } from '../gradebook/gradebook.ts';

const WORDS = { right: 'right', partly: 'partly right', wrong: 'wrong', open: 'not rated' } as const;

/** How the questions of an oral exam were answered, one on each line. */
export function Ratings({ marks }: { readonly marks: Marks }): JSX.Element {
  return (
    <>
      {marks.map(([topic, mark, hints = [], repair]) => (
        <div>
          {plainText(topic)}: <b>{WORDS[mark]}</b>
          {hints.length > 0 && plainText(`, after seeing the ${hints.join(' and the ')}`)}
          {repair && (
            <div>
              Repair: <code>{plainText(repair.line)}</code> “{plainText(repair.verdict)}”
            </div>
          )}
        </div>
      ))}
    </>
  );
}
