import { expect, it } from 'vitest';
import { editorSettings } from '../../src/authoring/handout/editor-settings.ts';

const settings = editorSettings({
  paths: [
    'README.md',
    'package.json',
    'dist/labs/lab7-gossip.json',
    'docs/for-students/env.md',
    'labs/common/quorum.ts',
    'labs/lab7-gossip/README.md',
    'labs/lab7-gossip/paper.pdf',
    'labs/lab7-gossip/lab.ts',
    'labs/lab7-gossip/checks/spread.check.ts',
    'labs/lab7-gossip/checks/support/oracle.ts',
    'skeletons/lab7-gossip/node.ts',
    'skeletons/lab7-gossip/wire.ts',
  ],
  given: ['skeletons/lab7-gossip/wire.ts'],
  packages: ['@types/node', 'fast-check', 'vitest'],
});

it("hides everything but the student's files, the documents and the public checks", () => {
  expect(Object.keys(settings['files.exclude'])).toEqual([
    'node_modules',
    '.lab',
    'dist',
    'labs/common',
    'labs/lab7-gossip/checks/support',
    'labs/lab7-gossip/lab.ts',
    'package.json',
  ]);
});

it("makes only the given files read-only in the student's folder", () => {
  const patterns = Object.keys(settings['files.readonlyInclude']);
  expect(patterns.filter((path) => path.startsWith('skeletons'))).toEqual(['skeletons/lab7-gossip/wire.ts']);
});

it("offers no imports from the checks or the tools' packages", () => {
  const patterns = settings['typescript.preferences.autoImportFileExcludePatterns'];
  expect(patterns).toContain('./labs');
  expect(patterns.filter((path) => path.includes('node_modules'))).toEqual(['./node_modules/fast-check']);
});

it('opens handouts as a preview, also from a link in the README', () => {
  expect(settings).toMatchObject({
    'workbench.editorAssociations': { '**/labs/lab*/README.md': 'vscode.markdown.preview.editor' },
    'markdown.preview.openMarkdownLinks': 'inEditor',
    'markdown.preview.doubleClickToSwitchToEditor': false,
  });
});

it('leaves the whole width of the panel to a report', () => {
  expect(settings['terminal.integrated.tabs.enabled']).toBe(false);
});
