/** The pages for solving, with the scripts and data that they load. Each such file has a hash in its name, so an update never mixes versions. */
import type { Tree } from '../../course/assignment-manifest.ts';
import { NOTICES } from '../../course/tool.ts';
import { jsonInPage } from '../../feedback/viewer/failure-page/in-page.ts';
import { renderFile } from '../../feedback/viewer/page/document.tsx';
import { sha256 } from '../../files/hash.ts';
import type { Exercise } from '../../playground/exercise.ts';
import { SHELL_STYLE, Shell } from '../../playground/page/shell.tsx';
import { readBuiltPage, readBundler, type Script } from './built-page.ts';
import COMMANDS_STYLE from './commands.css?inline';
import { addressOf } from './links.ts';
import { ASSETS, examplesPath, FOLDER_ZIP, INDEX, solvePath } from './paths.ts';
import { withScenarioTypes } from './scenario-types.ts';
import type { SiteSource } from './source.ts';
import type { Task } from './tasks.ts';

/** The files that all pages share. They come from the tool alone, and from no course. */
export interface Assets {
  readonly files: Tree;
  /** The paths in the site of those that a page names. */
  readonly paths: Readonly<Record<Script | 'bundler' | 'types' | 'scenarioTypes', string>>;
}

export interface SolvePage {
  readonly task: Task;
  /** As HTML, with the addresses that it needs on this page. */
  readonly handout: string;
  readonly hasExamples: boolean;
}

export function readAssets(): Assets {
  const { scripts, files, types, notices } = readBuiltPage();
  const bundler = readBundler();
  const scenarioTypes = JSON.stringify(withScenarioTypes(JSON.parse(types)));
  const paths = {
    page: ASSETS + scripts.page,
    checkWorker: ASSETS + scripts.checkWorker,
    judgeWorker: ASSETS + scripts.judgeWorker,
    languageWorker: ASSETS + scripts.languageWorker,
    bundler: assetPath('esbuild', bundler, 'wasm'),
    types: assetPath('types', types, 'json'),
    scenarioTypes: assetPath('types', scenarioTypes, 'json'),
  };
  return {
    paths,
    files: new Map([
      ...Object.entries(files).map(([name, text]) => [ASSETS + name, Buffer.from(text)] as const),
      [paths.bundler, bundler],
      [paths.types, Buffer.from(types)],
      [paths.scenarioTypes, Buffer.from(scenarioTypes)],
      [ASSETS + NOTICES, Buffer.from(notices)],
    ]),
  };
}

/** The page of a task, and the file with its checks. */
export function solveFiles(
  { task, handout, hasExamples }: SolvePage,
  { id, title, isCourse }: SiteSource,
  { paths }: Assets,
  folderZip: Buffer | undefined,
): Tree {
  const path = solvePath(task.exercise.id);
  const urlOf = (file: string): string => addressOf(file, path);
  const checks = JSON.stringify(task.checks);
  const checksPath = assetPath(task.exercise.id, checks, 'json');
  const exercise: Exercise = {
    ...task.exercise,
    site: { id, title, isCourse, indexUrl: urlOf(INDEX) },
    urls: {
      checks: urlOf(checksPath),
      checkWorker: urlOf(paths.checkWorker),
      judgeWorker: urlOf(paths.judgeWorker),
      languageWorker: urlOf(paths.languageWorker),
      bundler: urlOf(paths.bundler),
      types: urlOf(task.exercise.hasOwnTests ? paths.scenarioTypes : paths.types),
      ...(hasExamples && { examples: urlOf(examplesPath(task.exercise.id)) }),
      ...(folderZip && { folderZip: `${urlOf(FOLDER_ZIP)}?${shortHash(folderZip)}` }),
    },
  };
  const body = (
    <>
      <Shell exercise={exercise} handout={handout} />
      <script
        type="application/json"
        id="exercise"
        dangerouslySetInnerHTML={{ __html: jsonInPage(exercise) }}
      />
    </>
  );
  const html = renderFile(exercise.title, body, {
    style: SHELL_STYLE + COMMANDS_STYLE,
    isServed: true,
    moduleUrl: urlOf(paths.page),
  });
  return new Map([
    [path, Buffer.from(html)],
    [checksPath, Buffer.from(checks)],
  ]);
}

function assetPath(name: string, content: string | Buffer, extension: string): string {
  return `${ASSETS}${name}-${shortHash(content)}.${extension}`;
}

function shortHash(content: string | Buffer): string {
  return sha256(content).slice(0, 12);
}
