import { dirnameOf, joinPath } from '../source/paths.ts';
import { shorten } from '../source/shorten.ts';
import { type Ts, ts } from '../source/typescript.ts';
import { substituteFor } from './module-substitutes.ts';
import type { Rule, RuleContext } from './rule.ts';

const STUDENT_MODULE = 'harness/student';
const RELATIVE = /^\.\.?(\/|$)/;
const ALLOWED = `Import your own files with a relative path, such as ./file.ts, and "${STUDENT_MODULE}".`;
const STATIC_IMPORT = "Write import { name } from './file.ts' at the top of the file.";

/** Submissions may import their own files and `harness/student`. The bundler also rejects other imports, with a shorter message. */
export const imports: Rule = (node, context) => {
  const { report, isGlobal } = context;
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) {
    if (node.moduleSpecifier !== undefined) checkSpecifier(node.moduleSpecifier, context);
  } else if (ts.isExternalModuleReference(node)) {
    report(node, 'imports', "import … = require() doesn't work here", STATIC_IMPORT);
  } else if (ts.isMetaProperty(node) && node.keywordToken === ts.SyntaxKind.ImportKeyword) {
    report(
      node,
      'imports',
      `import.${shorten(node.name.text)} isn't available: your code has no location on disk`,
      'Pass the value as a parameter, or import it from one of your files.',
    );
  } else if (node.kind === ts.SyntaxKind.ImportKeyword && ts.isCallExpression(node.parent)) {
    report(node, 'imports', "import() doesn't work here", STATIC_IMPORT);
  } else if (ts.isIdentifier(node) && node.text === 'require' && isGlobal(node)) {
    report(node, 'imports', "require isn't available: your files are modules", STATIC_IMPORT);
  }
};

/** Checks imported types, such as `import('node:fs').Stats`. */
export function importTypes(erased: Ts.Node, context: RuleContext): void {
  const visit = (node: Ts.Node): void => {
    if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
      checkSpecifier(node.argument.literal, context);
    }
    ts.forEachChild(node, visit);
  };
  visit(erased);
}

/** `/// <reference path="…" />` could include any file on disk, and type errors would reveal its text. */
export function references({ tree, report }: RuleContext): void {
  for (const { pos } of tree.referencedFiles) {
    report(tree.text.lastIndexOf('///', pos), 'imports', "/// <reference path> doesn't work here", ALLOWED);
  }
}

function checkSpecifier(specifier: Ts.Expression, { path, kind, report }: RuleContext): void {
  if (!ts.isStringLiteralLike(specifier) || specifier.text === STUDENT_MODULE) return;
  const name = shorten(specifier.text);
  if (!RELATIVE.test(specifier.text)) {
    report(
      specifier,
      'imports',
      `"${name}" can't be imported`,
      substituteFor(specifier.text, kind) ?? ALLOWED,
    );
    return;
  }
  const target = joinPath(dirnameOf(path), specifier.text);
  if (target === '..' || target.startsWith('../')) {
    report(specifier, 'imports', `"${name}" is outside this lab's folder`, ALLOWED);
  }
}
