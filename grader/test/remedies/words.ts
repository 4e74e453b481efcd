/** The arguments of a printed command, as a shell splits them. */
export function wordsOf(command: string): string[] {
  const words = command
    .match(/(?:'[^']*'|\\'|[^\s'\\])+/g)
    .map((word) => word.replace(/'([^']*)'|\\(')/g, '$1$2'));
  return words.slice(2).filter((word) => word !== '--');
}
