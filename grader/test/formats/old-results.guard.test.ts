/** Versions 2 to 11 printed and stored some fields of a result under their names of version 1 too. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatResult } from '../../src/feedback/formats/index.ts';
import { Result, StoredResult } from '../../src/judging/result/schema.ts';
import { readOriginal } from '../../src/term/gradebook/facts/results/originals.ts';
import { readResultFile, resultFilesIn } from '../../src/term/gradebook/facts/results/result-file.ts';
import { lostFields, unpack } from './releases.ts';

const OLD_NAME = /\.failure\b.*\.(story|wrong|untilWrong|left|inside|what|calmAt|way|by)\b/;

it("prints the results of each release with only today's names, and loses no other field", () => {
  // Later releases carried on the term of earlier ones, so many results are the same.
  const seen = new Set();
  for (const release of [1, 2, 4, 5, 6, 7, 8, 9, 10, 11]) {
    const files = resultFilesIn(join(unpack(release).term, 'results'));
    expect(files).not.toEqual([]);
    for (const file of files) {
      const { digest } = readResultFile(file);
      if (seen.has(digest)) continue;
      seen.add(digest);
      const before = JSON.parse(readOriginal(file, digest).toString());
      const result = StoredResult.parse(before);
      const printed = JSON.parse(formatResult(result, 'json', {}));
      expect(
        lostFields(before, printed).filter((path) => !OLD_NAME.test(path)),
        file,
      ).toEqual([]);
      expect(JSON.stringify(printed), file).not.toMatch(/"(story|untilWrong|inside|calmAt)":/);
      expect(StoredResult.parse(printed), file).toEqual(result);
      expect(Result.safeParse(printed).error, file).toBeUndefined();
    }
  }
});
