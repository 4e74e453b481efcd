import { Session } from 'node:inspector/promises';
import { expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { overlay } from '../../src/submissions/overlay.ts';
import type { Entry } from '../../src/submissions/selection.ts';

const lab = readLab(3);
const FOLDER = `skeletons/${lab.manifest.folder}`;

/** Counts calls of functions in `submissions/` during `run`. */
async function callsDuring(run: () => void): Promise<number> {
  const session = new Session();
  session.connect();
  try {
    await session.post('Profiler.enable');
    await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: false });
    await session.post('Profiler.takePreciseCoverage');
    run();
    const { result } = await session.post('Profiler.takePreciseCoverage');
    return result
      .filter(({ url }) => url.includes('/src/submissions/'))
      .flatMap(({ functions }) => functions)
      .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
  } finally {
    session.disconnect();
  }
}

/** One graded file, and `count` files of each kind that is not graded. */
function entries(count: number): Entry[] {
  const file = (path: string, mode = '100644') => ({ path, mode, id: '0'.repeat(40), size: 1 });
  return [
    file(`${FOLDER}/a.ts`),
    ...Array.from({ length: count }, (_, i) => [
      file(`${FOLDER}/${i}.txt`),
      file(`${FOLDER}/link${i}.ts`, '120000'),
      file(`elsewhere/${i}.ts`),
      file(`labs/${i}.ts`),
    ]).flat(),
  ];
}

it('selecting files takes linear time', async () => {
  const calls = (count: number) => {
    const all = entries(count);
    const changed = all.map(({ path }) => path).filter((path) => path.startsWith('labs/'));
    return callsDuring(() => {
      overlay(all, lab, () => Buffer.from(''), { assignment: { changed, unchanged: [] } });
    });
  };
  await calls(1);
  const [few, many] = [await calls(200), await calls(400)];
  expect(few).toBeGreaterThan(200);
  expect(many).toBeLessThan(2.5 * few);
});
