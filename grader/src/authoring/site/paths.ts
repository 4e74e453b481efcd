/** Where a site has its files. */
import type { LabManifest } from 'harness/runtime';

export const INDEX = 'index.html';
/** The section of the front page that says how to get the labs' folder and its commands. */
export const LOCAL_ANCHOR = 'on-your-computer';
export const LABS_ANCHOR = 'the-labs';
export const MANUAL = 'docs/for-students/';
export const RULES = 'RULES.md';
export const TUTORIAL = 'tutorial';
export const TUTORIAL_GUIDE = `${MANUAL}tutorial.md`;
export const FOLDER_ZIP = 'my-labs.zip';
export const ASSETS = 'solve/assets/';

export function handoutPath({ folder }: Pick<LabManifest, 'folder'>): string {
  return `labs/${folder}/README.html`;
}

export function examplesPath(id: string): string {
  return `examples/${id}.html`;
}

export function solvePath(id: string): string {
  return `solve/${id}.html`;
}
