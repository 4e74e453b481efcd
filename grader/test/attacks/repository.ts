import { execFileSync } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deflateSync } from 'node:zlib';
import { hashesOf, MANIFEST } from '../../src/course/assignment-manifest.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const FOLDERS = {
  lab1: 'lab1-getting-started',
  lab2: 'lab2-networking',
  lab3: 'lab3-failure-detector',
  lab4: 'lab4-paxos',
  lab5: 'lab5-multipaxos',
} as const;
export type LabId = keyof typeof FOLDERS;

/** The content of a path: text, bytes, or an existing object. */
export type Content = string | Buffer | { readonly mode: string; readonly id: string };
export type Files = Readonly<Record<string, Content>>;

/** An entry of a tree. It is written unchanged, even if it is invalid. */
export interface TreeEntry {
  readonly mode: string;
  readonly name: string | Buffer;
  readonly id: string;
}

/** A temporary repository. It writes objects itself, because git rejects invalid ones and needs a process for each. */
export class Repository {
  /** The folder that contains `.git`. */
  readonly folder: string;
  /** Part of the names of all files and processes that an attack may leave behind. */
  readonly token = `attack${randomBytes(6).toString('hex')}`;

  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
    this.git('init', '-q', '--template=', '-b', 'main', '.');
  }

  /** Runs git in this repository and returns its output. */
  git(...args: string[]): string {
    return execFileSync('git', args, {
      cwd: this.folder,
      encoding: 'utf8',
      maxBuffer: 64 * 1024 * 1024,
      env: { PATH: process.env.PATH, HOME: this.folder, GIT_CONFIG_NOSYSTEM: '1', LC_ALL: 'C' },
    }).trim();
  }

  blob(content: string | Buffer): string {
    return this.object('blob', content);
  }

  /** Writes an object of any type with any content, valid or not. Returns its id. */
  object(type: 'blob' | 'tree' | 'commit' | 'tag', content: string | Buffer): string {
    const object = Buffer.concat([
      Buffer.from(`${type} ${Buffer.byteLength(content)}\0`),
      typeof content === 'string' ? Buffer.from(content) : content,
    ]);
    const id = createHash('sha1').update(object).digest('hex');
    const path = `.git/objects/${id.slice(0, 2)}/${id.slice(2)}`;
    // Compressing takes seconds for the largest objects, and git reads them either way.
    if (!existsSync(join(this.folder, path))) this.write(path, deflateSync(object, { level: 0 }), 0o444);
    return id;
  }

  /** Writes a tree with exactly these entries, in this order. Returns its id. */
  rawTree(entries: readonly TreeEntry[]): string {
    return this.object(
      'tree',
      Buffer.concat(
        entries.flatMap(({ mode, name, id }) => [
          Buffer.from(`${mode} `),
          Buffer.from(name),
          Buffer.from([0]),
          Buffer.from(id, 'hex'),
        ]),
      ),
    );
  }

  /** Writes a tree of these files in git's order. Returns its id. */
  tree(files: Files): string {
    const here: TreeEntry[] = [];
    const below = new Map<string, Record<string, Content>>();
    for (const [path, content] of Object.entries(files)) {
      const slash = path.indexOf('/');
      if (slash !== -1) {
        const name = path.slice(0, slash);
        below.set(name, { ...below.get(name), [path.slice(slash + 1)]: content });
      } else if (typeof content === 'string' || Buffer.isBuffer(content)) {
        here.push({ mode: '100644', name: path, id: this.blob(content) });
      } else here.push({ ...content, name: path });
    }
    for (const [name, inner] of below) here.push({ mode: '40000', name, id: this.tree(inner) });
    const key = ({ mode, name }: TreeEntry) => Buffer.from(mode === '40000' ? `${name}/` : `${name}`);
    return this.rawTree(here.sort((a, b) => Buffer.compare(key(a), key(b))));
  }

  /** Commits a tree or files to `main`. Returns the id of the commit. */
  commit(
    tree: string | Files,
    lines: { readonly author?: string; readonly date?: string; readonly parents?: readonly string[] } = {},
  ): string {
    const id = typeof tree === 'string' ? tree : this.tree(tree);
    const who = `${lines.author ?? 'A <a@example.org>'} ${lines.date ?? '1760000000 +0000'}`;
    const parents = (lines.parents ?? []).map((parent) => `parent ${parent}\n`).join('');
    const commit = this.object('commit', `tree ${id}\n${parents}author ${who}\ncommitter ${who}\n\nwork\n`);
    this.write('.git/refs/heads/main', `${commit}\n`);
    return commit;
  }

  /** Writes a file to the folder without git, such as its configuration or a hook. */
  write(path: string, content: string | Buffer, mode = 0o644): void {
    const onDisk = join(this.folder, path);
    mkdirSync(dirname(onDisk), { recursive: true });
    writeFileSync(onDisk, content, { mode });
  }
}

/**
 * A shell command that is noticed if it runs. In a jail, where its files would be deleted, it kills all other processes, so that grading
 * fails. Outside of a jail, it only creates a file.
 */
export function tellTale({ token }: Repository): string {
  return `sh -c 'if test -e /box/dist/reader.mjs; then kill -9 -1; else touch /tmp/${token} /var/tmp/${token}; fi'`;
}

/** Like `tellTale`, as code for Node. */
export function tellTaleScript({ token }: Repository): string {
  return `require('fs').existsSync('/box/dist/judging.mjs') ? process.kill(-1, 'SIGKILL') : require('fs').writeFileSync('/tmp/${token}', '');`;
}

/** The path of a lab's folder in a submission. */
export function folderOf(lab: LabId): string {
  return `skeletons/${FOLDERS[lab]}`;
}

/** The manifest of an assignment repository with these files. */
export function manifestOf(files: Readonly<Record<string, string>>): Record<string, string> {
  const manifest = {
    schema: 'lab-handout/1',
    tool: { name: 'distributed-systems-labs', version: '0.1.0' },
    labs: [],
    student: ['skeletons'],
    given: [],
    files: hashesOf(new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]))),
  };
  return { [MANIFEST]: JSON.stringify(manifest) };
}

/** The starter code of a lab, by path in a submission. */
export function skeleton(lab: LabId): Record<string, string> {
  return textsOf(join(root, 'skeletons', FOLDERS[lab]), folderOf(lab));
}

/** The reference solution of a lab, by path in a submission. */
export function reference(lab: LabId): Record<string, string> {
  return textsOf(join(root, 'solutions-private', FOLDERS[lab], 'solution'), folderOf(lab));
}

/** Replacements in a file. */
export type Edits = readonly (readonly [from: string | RegExp, to: string])[];

/** The reference solution with replacements in one file, and `more` appended to it. Throws if one of them finds nothing. */
export function changed(lab: LabId, file: string, edits: Edits, more = ''): Record<string, string> {
  const files = reference(lab);
  const path = `${folderOf(lab)}/${file}`;
  let text = files[path] ?? '';
  for (const [from, to] of edits) {
    const after = text.replace(from, () => to);
    if (after === text) throw new Error(`${file} has nothing that matches ${from}`);
    text = after;
  }
  return { ...files, [path]: `${text}${more}` };
}

function textsOf(folder: string, to: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /\.ts$|^questions\.md$/.test(name),
  );
  return Object.fromEntries(names.map((name) => [`${to}/${name}`, readFileSync(join(folder, name), 'utf8')]));
}
