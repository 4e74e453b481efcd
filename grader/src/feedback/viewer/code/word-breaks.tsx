import type { JSX } from 'preact';

/** Lets a long name wrap between its words, as in `coordinator.openVotes`. */
export function withBreaks(name: string): readonly (string | JSX.Element)[] {
  return name
    .split(/(?<=[./_])|(?<=[a-z])(?=[A-Z])/)
    .flatMap((word, i) => (i === 0 ? [word] : [<wbr key={i} />, word]));
}
