import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { OUTDATED } from '../../generate/advice.ts';
import { replay } from './transcript.ts';

/**
 * Declares a test for each text file in `folder`. Import `../mocks.ts` first. Except in the default term, Lab 3 is due on 6 February 2020, and the
 * group Lab 4 on the 8th. There are five free slip days, and late work is accepted until the 14th.
 */
export function testTranscripts(folder: string): void {
  afterAll(() => {
    vi.useRealTimers();
  });

  test.each(readdirSync(folder).filter((name) => name.endsWith('.txt')))('%s', async (name) => {
    for (const [key, value] of Object.entries({ COUNT: '1', KEY_0: 'user.name', VALUE_0: 'ta' }))
      vi.stubEnv(`GIT_CONFIG_${key}`, value);
    const path = join(folder, name);
    await expect(await replay(readFileSync(path, 'utf8')), OUTDATED).toMatchFileSnapshot(path);
  });
}
