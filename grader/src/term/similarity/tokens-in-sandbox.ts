import { JUDGING_LIMITS } from '../../jail/recipe.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { type Tokens, TokensRecord } from './token-records.ts';

/** Wall-clock limits in ms. Parsing a submission takes about 10 ms. */
const SILENCE_MS = 120_000;
const WALL_MS = 3_600_000;
const MAX_OUTPUT = 1024 * 1024 * 1024;

/**
 * Parses all texts in the sandbox. If a submission crashes or hangs the parser, it is skipped, and the
 * sandbox continues with the next one.
 */
export async function tokensInSandbox(
  sandbox: Sandbox,
  submissions: readonly (readonly string[])[],
): Promise<ReadonlyMap<string, Tokens>> {
  const found = new Map<string, Tokens>();
  for (let rest = submissions; rest.length > 0; ) {
    const batch = rest;
    let completed = 0;
    await sandbox.run(
      { program: 'tokens', limits: JUDGING_LIMITS },
      {
        input: JSON.stringify({ submissions: batch }),
        wallMs: WALL_MS,
        silenceMs: SILENCE_MS,
        maxOutput: MAX_OUTPUT,
        onRecord: (line) => {
          const record = TokensRecord.safeParse(line).data;
          const texts = batch[completed];
          // Records out of order are ignored.
          if (record?.submission !== completed || texts === undefined) return;
          completed++;
          for (const [i, text] of texts.entries()) {
            const tokens = record.texts[i];
            if (tokens !== undefined && tokens !== null) found.set(text, tokens);
          }
        },
      },
    );
    // The next submission ended the run, so skip it.
    rest = batch.slice(completed + 1);
  }
  return found;
}
