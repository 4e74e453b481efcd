/** The host of the command line and of official grading, which reads the tool's and the course's folders. */
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { builtFile } from 'harness/runtime';
import { builtPart, labFolders } from '../course/built-labs.ts';
import type { Host } from './host.ts';
import type { Labels } from './labels.ts';

export { commandLine } from '../course/command-line.ts';
export { hasExample } from '../course/rule-examples.ts';

export const nodeVersion: Host['nodeVersion'] = process.version;

export const judgeProgram: Host['judgeProgram'] = () => builtFile('judge.cjs');

const labelsByLab = new Map<string, Labels | undefined>();

export const labelsOf: Host['labelsOf'] = (lab) => {
  if (!labelsByLab.has(lab)) {
    const folder = labFolders().find((name) => name.startsWith(`${lab}-`));
    const code = folder === undefined ? undefined : builtPart(folder, 'labels');
    labelsByLab.set(lab, code === undefined ? undefined : loadLabels(code));
  }
  return labelsByLab.get(lab);
};

function loadLabels(code: string): Labels {
  const load = createRequire(import.meta.url);
  const imported = (name: string): unknown =>
    name === 'harness/author' ? load(builtFile('describe-checks.cjs')).author : load(name);
  const module = { exports: {} as Labels };
  compileFunction(code, ['require', 'module'])(imported, module);
  return module.exports;
}
