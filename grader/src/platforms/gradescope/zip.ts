import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Zippable, zipSync } from 'fflate';
import { builtFile, originalsPath, toolRoot } from 'harness/runtime';
import { labFiles } from '../../authoring/handout/lab-files.ts';
import { findLeaks } from '../../authoring/handout/leak-scan.ts';
import { handoutPackages } from '../../authoring/handout/packages.ts';
import { rejectLeaks } from '../../authoring/handout/safe-tree.ts';
import type { Secrets } from '../../authoring/handout/secrets.ts';
import { toolFiles } from '../../authoring/handout/tool-files.ts';
import type { Tree } from '../../course/assignment-manifest.ts';
import { prebuiltFiles } from '../../course/built-labs.ts';
import { NOTICES } from '../../course/tool.ts';
import { formatJson } from '../../files/json.ts';
import { GRADING_PROGRAMS } from '../../jail/stage.ts';
import { notGraded } from './results.ts';
import { SETTINGS_FILE, type Settings } from './settings.ts';

const SCRIPTS = ['setup.sh', 'install.sh', 'run_autograder'];
const PACKAGES = ['esbuild', 'ts-morph', 'typescript', '@types/node'];
/** Seconds before Gradescope's timeout at which the checks are stopped, and then the grader. */
const MARGIN = { checks: 60, grader: 30 };
const UNIX = 3;

/** The autograder for a lab of the course `root`. Throws `UsageError` if its public parts contain secrets. */
export function autograderZip(
  root: string,
  grading: Omit<Settings, 'maxMs'>,
  timeoutMinutes: number,
  secrets: Secrets,
): Uint8Array {
  const { lab } = grading.open;
  const { folder } = lab.manifest;
  const ofLab = new Map(
    [...labFiles(root, [lab.manifest])].filter(
      ([path]) => path.startsWith(`skeletons/${folder}/`) || path === originalsPath(folder),
    ),
  );
  for (const [path, text] of prebuiltFiles([lab])) ofLab.set(`dist/${path}`, Buffer.from(text));
  rejectLeaks(findLeaks(ofLab, secrets));

  const entries: Zippable = {};
  const add = (path: string, content: string | Buffer, mode = 0o100644): void => {
    entries[path] = [Buffer.from(content), { os: UNIX, attrs: mode * 2 ** 16 }];
  };
  const seconds = timeoutMinutes * 60;
  for (const name of SCRIPTS) {
    const text = readFileSync(join(toolRoot(), 'grader/handout/gradescope', name), 'utf8');
    add(name, text.replaceAll('\r\n', '\n').replace('@SECONDS@', String(seconds - MARGIN.grader)), 0o100755);
  }
  const settings: Settings = { ...grading, maxMs: (seconds - MARGIN.checks) * 1000 };
  add(SETTINGS_FILE, JSON.stringify(settings), 0o100600);
  add('not-graded.json', formatJson(notGraded('failed')));
  for (const [path, content] of [...gradingTool(), ...ofLab]) add(`tool/${path}`, content);
  // A zip has local times. With this one, the same files give the same bytes in every time zone.
  return zipSync(entries, { mtime: new Date(2020, 0, 1) });
}

/** A zip has the names of its files as plain text. */
export function isAutograderZip(content: Buffer): boolean {
  return [SETTINGS_FILE, ...SCRIPTS].every((name) => content.includes(name));
}

/** The parts of the tool that grade one submission. */
function gradingTool(): Tree {
  const { files, versions } = toolFiles();
  const tree = new Map(
    [...files].filter(([path]) => /^(harness\/|labs\/course\.|(LICENSE|tsconfig\.json|\.npmrc)$)/.test(path)),
  );
  for (const name of [...GRADING_PROGRAMS, 'probe.mjs', 'gradescope.cjs', 'describe-checks.cjs', NOTICES])
    tree.set(`dist/${name}`, readFileSync(builtFile(name)));
  const { manifest, lock } = handoutPackages(versions, PACKAGES, {});
  // The sandbox looks for the `dependencies` of the tool.
  const { devDependencies: dependencies, ...rest } = JSON.parse(manifest);
  tree.set('package.json', Buffer.from(formatJson({ ...rest, dependencies })));
  return tree.set('package-lock.json', Buffer.from(lock));
}
