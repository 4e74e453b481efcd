import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { STUDENT_COMPILER_OPTIONS, toolRoot } from 'harness/runtime';
import { HandoutManifest, hashesOf, MANIFEST, type Tree } from '../../course/assignment-manifest.ts';
import { prebuiltFiles } from '../../course/built-labs.ts';
import { type Lab, readLabOf } from '../../course/catalogue.ts';
import { FILE as COURSE } from '../../course/course-here.ts';
import { requireValidPoints } from '../../course/points.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { formatRuleExamples, readRuleExamples, ruleExamplesPath } from '../../course/rule-examples.ts';
import { readAnnouncedCourse } from '../../course/rules/announced-course.ts';
import type { Platform } from '../../course/rules/platform.ts';
import { TOOL } from '../../course/tool.ts';
import { rulesPage } from '../../feedback/formats/rules-page.ts';
import { formatJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { readText } from '../../files/text.ts';
import { plainText } from '../../plain-text.ts';
import { keepHandedOut } from '../../submissions/starter-history.ts';
import type { TermRules } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import { withCoursePassages, withPassages } from './course-passages.ts';
import { editorSettings } from './editor-settings.ts';
import { folderFiles } from './folder-files.ts';
import { importedPackages } from './imports.ts';
import { labFiles } from './lab-files.ts';
import { handoutPackages, nearestLock } from './packages.ts';
import { droppedPictures, stagedText } from './staged-text.ts';
import { toolFiles } from './tool-files.ts';

const GUIDES = 'docs/for-students';
const PAGE = /^(docs\/.*|labs\/[^/]+\/README)\.md$/;

/** How the repository of a course's student differs from that of a person who learns alone. */
export interface Edition {
  /** These are added to the files of the tool and the labs, or replace them. */
  readonly ownFiles: Tree;
  readonly leftOut?: RegExp;
  /** The scripts beside those of the labs. */
  readonly commands: readonly string[];
  /** Gets the text of each handout and guide. */
  readonly editPage: (text: string) => string;
  readonly isSelfStudy?: true;
}

/** The files of an assignment repository that students will get. Their starter code is recorded as handed out. */
export async function handoutTree(
  root: string,
  labs: readonly Lab[],
  term?: TermRules,
  platforms: readonly Platform[] = [],
): Promise<Tree> {
  const tree = assignmentTree(root, labs, term, platforms);
  keepHandedOut(root, labs);
  return tree;
}

/**
 * Creates the files of the assignment repository for `labs` of the course `root`. The rules of a `term` replace those of the course.
 * The same input gives the same bytes.
 */
export function assignmentTree(
  root: string,
  labs: readonly Lab[],
  term?: TermRules,
  platforms: readonly Platform[] = [],
): Tree {
  const { path, text } = term ?? { path: COURSE, text: readText(join(root, COURSE), 'json') };
  const rules = rulesPage(readAnnouncedCourse(text, path), platforms);
  return repositoryTree(root, labs, {
    ownFiles: new Map([
      [COURSE, Buffer.from(text)],
      ['RULES.md', Buffer.from(rules)],
    ]),
    commands: ['feedback', 'test'],
    editPage: withCoursePassages,
  });
}

export function repositoryTree(root: string, labs: readonly Lab[], edition: Edition): Tree {
  for (const lab of labs) requireValidPoints(lab);
  const manifests = labs.map(({ manifest }) => manifest);
  const ofLabs = labFiles(root, manifests);
  const tool = toolFiles();
  const tree = new Map([...ofLabs, ...tool.files, ...guides(root, labs), ...edition.ownFiles]);
  const text = (path: string) => tree.get(path)?.toString('utf8') ?? '';
  const set = (path: string, content: string) => tree.set(path, Buffer.from(content));
  for (const path of tree.keys()) {
    if (edition.leftOut?.test(path)) tree.delete(path);
    else if (PAGE.test(path)) set(path, edition.editPage(withPassages(text(path), 'terminal')));
  }
  for (const [name, content] of prebuiltFiles(labs)) set(`dist/${name}`, content);
  for (const lab of labs) {
    const [path, whole] = [
      `labs/${lab.manifest.folder}/README.md`,
      readLabOf(undefined, labNumber(lab.manifest.id)),
    ];
    for (const picture of droppedPictures(text(path), whole, lab)) tree.delete(picture);
    const refuse = (problem: string): never => {
      throw new UsageError(plainText(`Nothing was written. Fix ${path} first: ${problem}`));
    };
    if (tree.has(path)) set(path, stagedText(text(path), whole, lab, refuse));
    if (lab.manifest.stages !== undefined && tree.has(ruleExamplesPath(lab)))
      set(ruleExamplesPath(lab), formatRuleExamples(readRuleExamples(lab, root)));
  }

  const commands = [...manifests.map(({ id }) => id), ...edition.commands];
  const packages = handoutPackages(
    tool.versions,
    [...tool.packages, ...importedPackages(ofLabs)],
    Object.fromEntries(commands.map((name) => [name, `node grader/bin/run.mjs ${name}`])),
    nearestLock(root),
  );
  set('package.json', packages.manifest);
  set('package-lock.json', packages.lock);
  const { compilerOptions } = JSON.parse(text('tsconfig.json'));
  set(
    'tsconfig.json',
    formatJson({
      compilerOptions: { ...compilerOptions, ...STUDENT_COMPILER_OPTIONS },
      include: ['labs/**/*.ts', 'skeletons/**/*.ts', 'tutorial/**/*.ts', '*.ts'],
    }),
  );
  set('README.md', fillReadme(text('README.md'), labs));
  const given = manifests.flatMap((lab) => lab.given.map((path) => `skeletons/${lab.folder}/${path}`));
  const settings = editorSettings({
    paths: [...tree.keys(), MANIFEST],
    given,
    packages: Object.keys(JSON.parse(packages.manifest).devDependencies),
  });
  set('.vscode/settings.json', formatJson(settings));
  const manifest: HandoutManifest = {
    schema: 'lab-handout/1',
    tool: { name: TOOL.name, version: TOOL.version },
    ...(edition.isSelfStudy && { isSelfStudy: true }),
    labs: labs.map(({ manifest: { id } }) => id),
    student: ['skeletons'],
    given,
    files: hashesOf(tree),
  };
  set(MANIFEST, formatJson(HandoutManifest.parse(manifest)));
  return new Map([...tree].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** The guides of the course if it has its own, otherwise those of the tool. */
export function guides(root: string, labs: readonly Lab[]): Tree {
  const [from, paths] = existsSync(join(root, GUIDES))
    ? [root, folderFiles(root, GUIDES)]
    : [toolRoot(), listFiles(join(toolRoot(), GUIDES)).map((path) => `${GUIDES}/${path}`)];
  return new Map(
    paths.map((path) => {
      const content = readFileSync(join(from, path));
      return [path, path.endsWith('.md') ? Buffer.from(fillGuide(content.toString('utf8'), labs)) : content];
    }),
  );
}

/** Guides are written for our course. This repository may begin with another lab, and its labs may have more hidden points. */
function fillGuide(guide: string, labs: readonly Lab[]): string {
  return guide
    .replace(/(?<=npm run )lab1\b|\blab1(?= --|-…)/g, labs[0]?.manifest.id ?? 'lab1')
    .replace(/(?<=up to )\d+(?= of a lab's 100 points)/gi, (written) =>
      String(Math.max(Number(written), ...labs.map(({ hiddenPoints }) => hiddenPoints))),
    );
}

function fillReadme(template: string, labs: readonly Lab[]): string {
  const rows = labs.map(({ manifest: { id, title, folder } }) => {
    const link = (text: string, path: string) => `[${text}](${path})`;
    return `| ${labNumber(id)}. ${title} | ${link('README', `labs/${folder}/README.md`)} | ${link(folder, `skeletons/${folder}`)} |`;
  });
  return template
    .replaceAll('@FIRST@', labs[0]?.manifest.id ?? 'lab1')
    .replace('@LABS@', () => rows.join('\n'));
}
