import { UsageError } from '../usage-error.ts';
import { type Lab, labNumbers, readLab } from './catalogue.ts';

/** Parses lab numbers such as `1,2` or `lab1,lab2`. Throws `UsageError` for unknown labs. */
export function parseLabs(text: string): number[] {
  const available = labNumbers();
  const numbers = text.split(',').map((part) => {
    const number = Number(/^\s*(?:lab)?([1-9]\d{0,2})\s*$/.exec(part)?.[1]);
    if (available.includes(number)) return number;
    throw new UsageError(
      `Unknown lab "${part.trim()}". Write one such as 3, or several such as 1,2. Available labs: ${available.join(', ')}`,
    );
  });
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** The labs named by an option `--lab`. Without it, all labs of this checkout. */
export function chosenLabs(text: string | undefined): Lab[] {
  return (text === undefined ? labNumbers() : parseLabs(text)).map(readLab);
}
