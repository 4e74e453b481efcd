import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { termLabs } from '../../demo-term/samples.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { runCommand } from '../run-command.ts';
import { scratchFolder } from '../scratch-folder.ts';

const FIVE = ['lab1', 'lab2', 'lab3', 'lab4', 'lab5'];
const readJson = (...path: string[]) => JSON.parse(readFileSync(join(...path), 'utf8'));

describe("a course that doesn't list Lab 6", () => {
  it('draws seeds for it only if it is named', async () => {
    const folder = scratchFolder();
    await runCommand(folder, 'grade', 'seeds', '--private', folder);
    expect(Object.keys(readJson(folder, 'seeds.json'))).toEqual([...FIVE, 'pseudonyms']);
    await runCommand(folder, 'grade', 'seeds', '--private', folder, '--lab', '6');
    expect(readJson(folder, 'seeds.json')).toHaveProperty('lab6');
  });

  it('leaves it out of the synthetic term', () => {
    expect(termLabs(readCourseHere(), 2).map(({ id }) => id)).toEqual(FIVE);
  });
});
