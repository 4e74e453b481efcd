import { createInterface } from 'node:readline';
import { plainText } from '../../plain-text.ts';

/**
 * Asks yes or no. Undefined for any other answer, for Ctrl+D, and without a terminal. `option` agrees instead, if any does.
 * Ctrl+C ends the command, as it does at any other time.
 */
export async function askInTerminal(
  question: string,
  option: string | null = '--yes',
): Promise<boolean | undefined> {
  if (!process.stdin.isTTY && option !== null)
    console.log(`${question} Add ${option} to agree without a terminal.`);
  const word = (await askLine(`${question} [y/N]`)) ?? '';
  return /^(y|yes|n|no)$/i.test(word) ? /^y/i.test(word) : undefined;
}

/** Asks for a line of text. Undefined for Ctrl+D, and without a terminal. */
export async function askLine(question: string): Promise<string | undefined> {
  if (!process.stdin.isTTY || process.stdin.readableEnded) return undefined;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await new Promise<string | undefined>((resolve) => {
    terminal.once('close', () => resolve(undefined));
    // While it reads a line, the terminal sends no signal.
    terminal.once('SIGINT', () => {
      console.log('');
      process.kill(process.pid, 'SIGINT');
    });
    terminal.question(`${plainText(question)} `, resolve);
  });
  terminal.close();
  if (answer === undefined) console.log('');
  return answer?.trim();
}
