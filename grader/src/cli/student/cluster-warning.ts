import type { Bundle, SourceFile } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { warningBlock } from '../../feedback/terminal/problem-block.ts';
import { searchHints } from '../../judging/explain/with-hints.ts';
import { shownProblems } from '../../judging/load/problems.ts';
import { findTypeErrors } from '../../judging/load/type-errors.ts';
import { findWarnings } from '../../judging/load/warnings.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { terminalOf } from '../../terminal-text.ts';

/** Prints the type error that is likeliest to break a cluster, if there is one. */
export async function printTypeError(
  lab: Lab,
  folder: string,
  files: readonly SourceFile[],
  { loads }: Bundle,
  checkCommand: string,
): Promise<void> {
  const loaded = new Set([...loads.values()].flatMap((paths) => [...paths]));
  const { warnings, flags } = await findWarnings(
    files,
    lab,
    { warnings: [], problems: [], loaded },
    findTypeErrors,
  );
  for (const flag of flags) console.error(`Note: ${plainText(flag)}`);
  if (warnings.length === 0) return;
  let causes = warnings;
  try {
    const { errors } = await searchHints(files, lab, warnings);
    causes = shownProblems(
      errors.map((error) => ({ ...error, kind: 'types' })),
      files,
    );
  } catch (error) {
    // Deeply nested code overflows the compiler's stack, and can still run.
    console.error(`Note: The search for hints failed: ${plainText(String(error))}`);
  }
  const [first, ...others] = causes;
  if (first === undefined) return;
  const pathOf = (path: string): string => shownPath(folder, path);
  console.log(warningBlock(first, true, { terminal: terminalOf(process.stdout), pathOf }));
  if (others.length > 0)
    console.log(`  To see ${formatCount(others.length, 'more warning')}:  ${checkCommand}`);
  console.log();
}
