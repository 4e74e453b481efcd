import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';
import type { Terminal } from '../../terminal-text.ts';

/** Everything that the code printed in public checks. The bar keeps a print from passing for a line of ours. */
export function formatPrints(
  checks: readonly Pick<CheckResult, 'id' | 'hidden' | 'output'>[],
  terminal: Terminal,
): string {
  return checks
    .filter(({ hidden, output }) => !hidden && output !== '')
    .map(({ id, output }) => {
      const lines = plainText(output.replace(/\n$/, '')).split('\n');
      return `${terminal.colour.bold(`Printed in ${id}`)}\n${lines.map((line) => `| ${line}\n`).join('')}\n`;
    })
    .join('');
}

/** For a result below the prints, which needn't repeat them. */
export function withoutOutput(result: Result, printed: readonly CheckResult[]): Result {
  return {
    ...result,
    checks: result.checks.map((check) =>
      check.hidden || !printed.includes(check) ? check : { ...check, output: '' },
    ),
  };
}
