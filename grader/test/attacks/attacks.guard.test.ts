import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Attack } from './attack.ts';
import { Frame } from './frame.ts';

const folder = join(import.meta.dirname, 'cases');
const attacks = await Promise.all(
  readdirSync(folder)
    .filter((name) => name.endsWith('.ts'))
    .sort()
    .map(async (file) => {
      const { default: attack }: { default: Attack } = await import(join(folder, file));
      return { name: file.slice(0, -3), attack };
    }),
);

/** `npm run test:attacks -- WORD` runs only attacks whose name contains the word. */
const chosen = attacks.filter(({ name }) => name.includes(process.env.LAB_ATTACK ?? ''));

describe.skipIf(process.platform !== 'linux')('a hostile submission gains nothing:', () => {
  let frame: Frame;
  beforeAll(() => {
    frame = new Frame();
  });
  afterAll(() => frame.close());

  for (const { name, attack } of chosen) it(`${name}: ${attack.tries}`, () => frame.run(attack));

  it('the reference solution still gets all points afterwards', async () => {
    expect(chosen.length).toBeGreaterThan(0);
    await frame.isUndisturbed('lab3');
  });
});
