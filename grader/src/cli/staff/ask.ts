import { createInterface } from 'node:readline';

/**
 * Asks yes or no. Without a terminal, the answer is no. `option` agrees instead, if any does. Ctrl+D says no, and Ctrl+C ends the command,
 * as it does at any other time.
 */
export async function askInTerminal(question: string, option: string | null = '--yes'): Promise<boolean> {
  if (!process.stdin.isTTY) {
    if (option !== null) console.log(`${question} Add ${option} to agree without a terminal.`);
    return false;
  }
  if (process.stdin.readableEnded) return false;
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const answer = await new Promise<string | undefined>((resolve) => {
    terminal.once('close', () => resolve(undefined));
    // While it reads a line, the terminal sends no signal.
    terminal.once('SIGINT', () => {
      console.log('');
      process.kill(process.pid, 'SIGINT');
    });
    terminal.question(`${question} [y/N] `, resolve);
  });
  terminal.close();
  if (answer === undefined) console.log('');
  return /^y(es)?$/i.test(answer?.trim() ?? '');
}
