/** The errors that keep checks from running, each with its code and its fix. */
import type { JSX } from 'preact';
import { KINDS } from '../../../feedback/terminal/problem-kinds.ts';
import { LineLink } from '../../../feedback/viewer/code/line-link.tsx';
import { Prose } from '../../../feedback/viewer/code/prose.tsx';
import type { ResultProblem } from '../../../judging/result/schema.ts';
import { abridged, formatCount, plainText } from '../../../plain-text.ts';

const MAX_SHOWN = 5;
/** The compiler can quote a type of any size. */
const MAX_MESSAGE_CHARS = 600;

export function Problems({ problems }: { readonly problems: readonly ResultProblem[] }): JSX.Element {
  const more = problems.length - MAX_SHOWN;
  return (
    <>
      {problems.slice(0, MAX_SHOWN).map((problem, i) => (
        <Problem key={i} problem={problem} />
      ))}
      {more > 0 && (
        <p class="soft">{`${formatCount(more, 'more error')} will be shown once these are fixed.`}</p>
      )}
    </>
  );
}

function Problem({ problem }: { readonly problem: ResultProblem }): JSX.Element {
  const { kind, path, line, message, instead, frame } = problem;
  return (
    <section class="failure">
      <div class="claim">
        <h3>{KINDS[kind]}</h3>
        <p class="sentence">
          <Prose text={abridged(message, MAX_MESSAGE_CHARS)} />
        </p>
        {instead && (
          <p>
            <Prose text={instead} />
          </p>
        )}
        <p class="ways">
          {line > 0 ? (
            <LineLink path={path} line={line}>{`${plainText(path)}:${line}`}</LineLink>
          ) : (
            plainText(path)
          )}
        </p>
      </div>
      {frame && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it
        <pre class="text-box" tabIndex={0}>
          {plainText(frame)}
        </pre>
      )}
    </section>
  );
}
