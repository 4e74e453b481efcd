import type { HandoutManifest } from '../../course/assignment-manifest.ts';

/** Folders that appear when students install and run the tools. */
const GENERATED = ['node_modules', '.lab'];
const READ_ONLY = ['labs/**', 'harness/**', 'grader/**', 'dist/**', 'docs/for-students/**', 'RULES.md'];
/** As source, they have no pictures, and all hints are unfolded. Students edit other Markdown files. */
const PREVIEWED = ['**/labs/lab*/README.md', '**/docs/for-students/*.md', 'RULES.md'];
/** Students import from these packages. All others are for the tools. */
const STUDENT_PACKAGES = ['vitest', '@types/node'];

interface Repository extends Pick<HandoutManifest, 'given'> {
  readonly paths: readonly string[];
  readonly packages: readonly string[];
}

/** The settings of VS Code for an assignment repository. */
export function editorSettings({ paths, given, packages }: Repository): Record<string, unknown> {
  const toolPackages = packages.filter((name) => !STUDENT_PACKAGES.includes(name));
  return {
    'workbench.startupEditor': 'readme',
    'workbench.editorAssociations': Object.fromEntries(
      PREVIEWED.map((pattern) => [pattern, 'vscode.markdown.preview.editor']),
    ),
    // Otherwise, the README's links open in its own kind of preview, where the build task and F5 find no open file.
    'markdown.preview.openMarkdownLinks': 'inEditor',
    // Selecting a word would open the source.
    'markdown.preview.doubleClickToSwitchToEditor': false,
    'editor.formatOnSave': false,
    // It would cover the first row of a report.
    'terminal.integrated.stickyScroll.enabled': false,
    // The list of terminals would make a report narrower, and so too long for the panel.
    'terminal.integrated.tabs.enabled': false,
    'files.eol': '\n',
    'files.exclude': enabled([...GENERATED, ...hiddenPaths(paths)]),
    'files.readonlyInclude': enabled([...READ_ONLY, ...given]),
    'typescript.preferences.autoImportFileExcludePatterns': [
      './labs',
      './grader',
      './vitest.config.ts',
      './harness/**/*.d.ts',
      ...toolPackages.map((name) => `./node_modules/${name}`),
    ],
    // A submission can't import by a path that leaves its folder.
    'typescript.preferences.autoImportSpecifierExcludeRegexes': [
      '^(\\.\\./)+(lab\\d+-|harness/)',
      '^vitest/',
    ],
    'vitest.rootConfig': 'vitest.config.ts',
    'debug.javascript.autoAttachFilter': 'disabled',
  };
}

/** Students see their files, the documents with their attachments, and the public checks. */
function isShown(path: string): boolean {
  if (path.startsWith('labs/')) return path.endsWith('.check.ts') || !/\.([cm]?[jt]sx?|json)$/.test(path);
  return /^(skeletons\/|docs\/|[^/]+\.md$)/.test(path);
}

/** The outermost files and folders with nothing to show. A pattern could also hide a file that a student adds. */
function hiddenPaths(paths: readonly string[]): string[] {
  const shown = new Set(paths.filter(isShown).flatMap(withFolders));
  return paths.flatMap((path) => withFolders(path).find((outer) => !shown.has(outer)) ?? []).sort();
}

/** `a/b/c` gives `a`, `a/b` and `a/b/c`. */
function withFolders(path: string): string[] {
  return path.split('/').map((_, i, names) => names.slice(0, i + 1).join('/'));
}

function enabled(patterns: readonly string[]): Record<string, true> {
  return Object.fromEntries(patterns.map((pattern) => [pattern, true]));
}
