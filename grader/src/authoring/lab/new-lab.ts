import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ts } from 'ts-morph';
import * as z from 'zod';
import { FILE } from '../../course/course-here.ts';
import { OPTIONAL_LABS } from '../../course/optional-labs.ts';
import { readCourse } from '../../course/policy/course.ts';
import { byLabNumber, LAB_ID, labNumber } from '../../course/policy/lab-id.ts';
import { formatJson, parseJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { replaceFiles } from '../../files/staging.ts';
import { readText } from '../../files/text.ts';
import { writeFile } from '../../files/write.ts';
import { UsageError } from '../../usage-error.ts';
import { readSkipped } from '../course/skipped-labs.ts';
import { type LabName, templateFiles } from './lab-template.ts';

const MAX_NAME_LENGTH = 60;
const PARENTS = ['labs', 'skeletons', 'solutions-private'];

/** Creates a lab in the course `root`, and lists it as a practice lab. If that fails, the course stays as it was. It is listed last, so that a command that is killed can be repeated. */
export function createLab(root: string, folder: string): LabName {
  const name = parseName(folder);
  if (!isUnfinished(root, name)) requireFreeNumber(root, name);
  const courseFile = realpathSync(join(root, FILE));
  const course = withPracticeLab(readText(courseFile, 'json'), name);
  const files = templateFiles(name);
  const created: string[] = [];
  try {
    for (const parent of PARENTS.map((one) => join(root, one))) {
      for (const path of [parent, join(parent, folder)].filter((one) => !existsSync(one))) {
        mkdirSync(path);
        created.push(path);
      }
    }
    replaceFiles(root, files, 'ordinary');
    addScript(join(root, 'package.json'), name.id);
    writeFile(courseFile, course);
  } catch (error) {
    for (const path of created) rmSync(path, { recursive: true, force: true });
    throw error;
  }
  return name;
}

/** Whether the lab isn't listed yet, and all folders with its number have its name and only files of the template. */
function isUnfinished(root: string, name: LabName): boolean {
  const template = templateFiles(name);
  const folders = PARENTS.filter((parent) => existsSync(join(root, parent))).flatMap((parent) =>
    readdirSync(join(root, parent))
      .filter(
        (one) =>
          one.toLowerCase().startsWith(`${name.id}-`) &&
          (one === name.folder || !OPTIONAL_LABS.includes(one)),
      )
      .map((one) => `${parent}/${one}`),
  );
  const isTemplate = (path: string): boolean => template.get(path) === readFileSync(join(root, path), 'utf8');
  return (
    folders.length > 0 &&
    folders.every(
      (one) =>
        one.endsWith(`/${name.folder}`) &&
        listFiles(join(root, one)).every((file) => isTemplate(`${one}/${file}`)),
    ) &&
    !readCourse(readText(join(root, FILE), 'json'), FILE).labs.some(({ id }) => id === name.id)
  );
}

/** The handout says `npm run labN`. The script is like that of `new-lab`, if the course has one. */
function addScript(file: string, id: string): void {
  const written = existsSync(file)
    ? parseJson(readText(file, 'json'), file, z.record(z.string(), z.unknown()))
    : {};
  const scripts: Record<string, string | undefined> = { ...Object(written.scripts) };
  scripts[id] ??= scripts['new-lab']?.replace('new-lab', id);
  if (scripts[id] !== undefined) writeFile(file, formatJson({ ...written, scripts }));
}

export function parseName(folder: string): LabName {
  const [id = '', ...words] = folder.split('-');
  const hasWords = words.length > 0 && words.every((word) => /^[a-z0-9]+$/.test(word));
  if (!LAB_ID.test(id) || !hasWords || folder.length > MAX_NAME_LENGTH) {
    throw new UsageError(
      `Invalid lab name ${JSON.stringify(folder)}. Write one such as lab12-broadcast: lab1 to lab999, then lowercase words with dashes, at most ${MAX_NAME_LENGTH} characters in total.`,
    );
  }
  const title = words.join(' ').replace(/^./, (first) => first.toUpperCase());
  return { id, number: labNumber(id), folder, title };
}

/** An optional lab of ours gives way. If the course lists it, `withPracticeLab` refuses. */
function requireFreeNumber(root: string, { id, folder }: LabName): void {
  const ours = OPTIONAL_LABS.filter((name) => !readSkipped(root).includes(name));
  for (const parent of PARENTS.filter((one) => existsSync(join(root, one)))) {
    const names = readdirSync(join(root, parent));
    if (OPTIONAL_LABS.includes(folder) && names.includes(folder))
      throw new UsageError(`${parent}/${folder} already exists. Choose another name.`);
    const taken = names.find((name) => name.toLowerCase().startsWith(`${id}-`) && !ours.includes(name));
    if (taken !== undefined)
      throw new UsageError(`${id} is taken by ${parent}/${taken}. Choose another number.`);
  }
}

/** Adds an entry to the text of `course.json`, and keeps the rest as it is written. */
function withPracticeLab(text: string, { id, title }: LabName): string {
  if (readCourse(text, FILE).labs.some((lab) => lab.id === id))
    throw new UsageError(`${FILE} already lists ${id}. Choose another number, or remove that entry.`);
  const written: { labs: { id: string; deadline: unknown }[]; lastDay: string } = JSON.parse(text);
  // The year of a week depends on the deadlines before it, so a later one could move those of the next labs.
  const [next] = written.labs
    .filter((lab) => byLabNumber(id, lab.id) < 0)
    .sort((a, b) => byLabNumber(a.id, b.id));
  const entry = `,
    {
      "id": "${id}",
      "title": "${title}",
      "work": "individual",
      "grading": "practice",
      "hours": [2, 4],
      "deadline": ${JSON.stringify(next?.deadline ?? written.lastDay)}
    }`;
  const end = endOfLabs(text);
  return text.slice(0, end) + entry.replaceAll('\n', text.includes('\r\n') ? '\r\n' : '\n') + text.slice(end);
}

/** The position after the last lab of a valid course. */
function endOfLabs(text: string): number {
  const course = ts.parseJsonText(FILE, text).statements[0]?.expression as ts.ObjectLiteralExpression;
  const labs = course.properties
    .filter(ts.isPropertyAssignment)
    .findLast(({ name }) => ts.isStringLiteral(name) && name.text === 'labs')?.initializer;
  return (labs as ts.ArrayLiteralExpression).elements.end;
}
