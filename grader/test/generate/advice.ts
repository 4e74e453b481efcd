import { toolRoot } from 'harness/runtime';
import { expect } from 'vitest';
import { Written } from '../../src/files/written.ts';

/** The message of each test that compares a generated file. */
export const OUTDATED =
  'A generated file is out of date. Run `npm run generate` with a word such as `lab3`, and review the changes';

/** Compares a generated file with its text. `--update` writes that text, and `npm run generate` then knows it as ours. */
export async function expectGenerated(path, text) {
  Written.ofCourse(toolRoot()).add(path, text);
  await expect(text, OUTDATED).toMatchFileSnapshot(path);
}

/** Someone who has begun a lab in the clone sees this too. */
export const OTHER_STARTER_CODE =
  'skeletons/ differs from the starter code of the solutions. That is expected if you are solving a lab here: test your work with `npm run lab3 -- --check` or the like. Only if you changed a solution, renew its starter code as docs/contributing.md says under "Generated files"';

/** A new paragraph in a handout must not outdate a stored screen. */
export const withoutHandoutLines = (screen) => screen.replace(/README\.md:\d+/g, 'README.md:…');
