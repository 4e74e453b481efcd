import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { builtFile, canonicalCode, courseRoot, isCode, readOriginals, toolRoot } from 'harness/runtime';
import { readCached, writeCached } from '../../course/cache.ts';
import type { Lab } from '../../course/catalogue.ts';
import { sha256 } from '../../files/hash.ts';
import { GRADING_PROGRAM } from '../../jail/stage.ts';

/** Written by the build: SHA-256 of `decides.ts` and everything it imports, without comments. */
const OUTSIDE = 'outside.sha256';

/** The sources that the type checker reads for each submission. */
const STUDENT_TYPES = ['student.ts', 'student-globals.d.ts', 'node/node.ts', 'node/not-implemented.ts'];

/** The packages that the jail loads from node_modules. All others that it uses are part of its programs. */
const PACKAGES = ['esbuild', 'ts-morph', '@ts-morph/common', 'typescript', '@types/node', 'undici-types'];

/**
 * SHA-256 of everything except the checks that can affect verdicts and points: the programs in the jail and
 * the versions of their dependencies, the types that submissions are checked against, and the code outside
 * the jail that reads submissions and computes scores. Comments and code that only prints are not included.
 */
export function toolHash(root = toolRoot(), dist = dirname(builtFile('judging.mjs'))): string {
  const programs = readdirSync(dist).filter((name) => GRADING_PROGRAM.test(name));
  return hashOf([
    hashPrograms(programs.sort().map((name) => textOf(dist, name))),
    textOf(dist, OUTSIDE),
    STUDENT_TYPES.map((name) => typedCode(textOf(root, 'harness', 'src', name))),
    PACKAGES.map((name) => versionOf(name, root)),
    // The parentheses make JSON with comments an expression.
    canonicalCode(`(${textOf(root, 'tsconfig.json')}\n)`),
  ]);
}

/** Removing the comments takes most of a second, so the hash is saved until the programs change. */
function hashPrograms(programs: readonly string[]): string {
  const key = hashOf([programs, versionOf('esbuild', toolRoot())]);
  const saved = readCached<string>('programs', key);
  if (saved !== undefined) return saved;
  const hash = hashOf(programs.map(withoutComments));
  writeCached('programs', key, hash);
  return hash;
}

/** The version of the package that Node finds from `root`. It may be installed in a folder above. */
function versionOf(name: string, root: string): string | undefined {
  const folders = createRequire(join(root, 'package.json')).resolve.paths(name) ?? [];
  const folder = folders.find((one) => existsSync(join(one, name, 'package.json')));
  return folder && JSON.parse(textOf(folder, name, 'package.json')).version;
}

type Checks = Pick<Lab, 'manifest' | 'expected' | 'checks'>;

/** A batch needs the hash for each row. */
const known = new WeakMap<Checks, string>();

/** SHA-256 of the manifest, checks and given files of a lab, without comments, titles, hints and the handout. */
export function checksHash(lab: Checks, root?: string): string {
  if (root !== undefined) return hashChecks(lab, root);
  const hash = known.get(lab) ?? hashChecks(lab, courseRoot());
  known.set(lab, hash);
  return hash;
}

function hashChecks({ manifest, expected, checks }: Checks, root: string): string {
  const texts = new Set(expected.flatMap(({ title, hint }) => [title, hint]));
  const withoutTexts = (code: string) =>
    code.replace(/\b(?:title|hint):(["'`])((?:\\.|(?!\1)[^\\])*)\1/g, (all, _, text) =>
      texts.has(text) ? '' : all,
    );
  return hashOf([
    { ...manifest, title: '', example: '', parts: manifest.parts.map((part) => ({ ...part, title: '' })) },
    expected.map((check) => ({ ...check, title: '', hint: '' })),
    checks.map(({ code, hidden }) => [hidden, withoutTexts(withoutComments(code))]),
    readOriginals(manifest, root).map((file) => [file.path, isCode(file) ? typedCode(file.text) : file.text]),
  ]);
}

/** Bundles keep some comments. */
function withoutComments(code: string): string {
  // Most commands don't need esbuild.
  const { transformSync }: typeof import('esbuild') = createRequire(import.meta.url)('esbuild');
  return transformSync(code, { minifyWhitespace: true, legalComments: 'none', charset: 'utf8' }).code;
}

/** Comments count only in a file where some of them instruct the type checker. */
function typedCode(text: string): string {
  return /@ts-|\/\/\/\s*</.test(text) ? text : canonicalCode(text);
}

function textOf(...path: string[]): string {
  return existsSync(join(...path)) ? readFileSync(join(...path), 'utf8') : '';
}

function hashOf(value: unknown): string {
  return sha256(JSON.stringify(value));
}
