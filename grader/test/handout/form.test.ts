import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { readPlan } from '../../src/authoring/examples/plan.ts';
import { readLab } from '../../src/course/catalogue.ts';

describe.each([3, 4, 5, 6, 7].map(readLab))('the handout of $manifest.id', (lab) => {
  const { id, folder, stages } = lab.manifest;
  const place = join(courseRoot(), 'labs', folder);
  const handout = readFileSync(join(place, 'README.md'), 'utf8');
  const [introduction, ...sections] = handout.split(/^## /m);
  const requirementsIn = (text) => text.match(/(?<=^- \*\*)\d+\.\d+/gm) ?? [];

  it('has at most 500 words before stage 1', () => {
    expect(introduction.match(/\S*\w\S*/g).length).toBeLessThanOrEqual(500);
  });

  it('has a section for each stage, and then a demonstration, its times and its points', () => {
    const titles = sections.map((section) => section.split('\n')[0]);
    expect(titles.slice(0, stages.length + 3)).toEqual([
      ...stages.map(({ title }, i) => `Stage ${i + 1}: ${title}`),
      'Demonstration',
      'Times and sizes',
      'Points',
    ]);
  });

  it('has the times that can cost points in one table, and grants no exceptions in its requirements', () => {
    expect(sections[stages.length + 1].match(/^\| --- /gm)).toHaveLength(1);
    const requirements = handout.match(/^- \*\*\d+\.\d+\*\* .*/gm);
    expect(
      requirements.filter((text) => /\d \* ms|× `delta`|except|needs? not?\b|\b(It|A \w+) may\b/.test(text)),
    ).toEqual([]);
  });

  it.each(stages.map((_, i) => i + 1))(
    'gives stage %i a file, its command, and two or three hints',
    (number) => {
      const section = sections[number - 1];
      expect(section).toMatch(/`[\w-]+\.ts`/);
      expect(section).toContain(`\nnpm run ${id} -- --check --only stage${number}\n`);
      // Without the blank lines, GitHub renders no Markdown inside.
      const hints = section.match(/^<details><summary>Hint: .+<\/summary>\n\n(.+\n)+\n<\/details>/gm);
      expect(hints?.length).toBeOneOf([2, 3]);
      for (const hint of hints) expect(hint).toContain('?');
    },
  );

  it('states each requirement once, and no later than the first stage that checks it', () => {
    expect(requirementsIn(handout)).toEqual([...new Set(requirementsIn(handout))]);
    const early = stages.flatMap((stage, i) => {
      const known = sections.slice(0, i + 1).flatMap(requirementsIn);
      return lab.expected
        .filter((check) => check.stage === stage.id)
        .flatMap((check) =>
          check.requires.filter((one) => !known.includes(one)).map((one) => `${check.id}: ${one}`),
        );
    });
    expect(early).toEqual([]);
  });

  it('shows all of its pictures, those of a stage in its section', () => {
    const files = readdirSync(join(place, 'pictures'));
    expect(handout.match(/(?<=^!\[.+\]\(pictures\/)[^)]+/gm).sort()).toEqual(files.sort());
    const shown = stages.flatMap(
      (stage, i) =>
        sections[i].match(new RegExp(`(?<=\\(pictures/)${stage.id}(-[\\w-]+)?(?=\\.svg\\))`, 'g')) ?? [],
    );
    expect(shown).toEqual(Object.keys(readPlan(lab).pictures));
    for (const file of files) {
      const svg = readFileSync(join(place, 'pictures', file), 'utf8');
      expect(svg).toContain('xmlns="http://www.w3.org/2000/svg"');
      expect(svg).not.toMatch(/<script|<image|<foreignObject|@import/);
    }
  });
});
