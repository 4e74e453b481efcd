import { createInterface } from 'node:readline/promises';

/** Asks yes or no. Without a terminal, the answer is no. `option` agrees instead, if any does. */
export async function askInTerminal(question: string, option: string | null = '--yes'): Promise<boolean> {
  if (!process.stdin.isTTY) {
    if (option !== null) console.log(`${question} Add ${option} to agree without a terminal.`);
    return false;
  }
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return /^y(es)?$/i.test((await terminal.question(`${question} [y/N] `)).trim());
  } finally {
    terminal.close();
  }
}
