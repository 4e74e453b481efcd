import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { FILE as COURSE } from '../../course/course-here.ts';
import { sha256 } from '../../files/hash.ts';
import { parseValidJson } from '../../files/json.ts';
import { listFiles } from '../../files/list.ts';
import { writeFolder } from '../../files/staging.ts';
import { makeFolder, writeFile } from '../../files/write.ts';
import { isFinal } from '../../judging/result/final.ts';
import { Result } from '../../judging/result/schema.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';

const Entry = z.object({ key: z.string(), result: Result });

/** The last result of each lab, which the workflow keeps between pushes. Students can edit these, so grading must never read them. */
export class PushResults {
  readonly #root: string;
  /** What all results depend on. */
  readonly #conditions: readonly string[];

  constructor(root: string, tool: string = toolRoot()) {
    const paths = [
      ...['dist', 'harness/src'].flatMap((folder) =>
        listFiles(join(tool, folder)).map((path) => join(tool, folder, path)),
      ),
      ...[COURSE, 'tsconfig.json', 'package-lock.json'].map((path) => join(root, path)),
    ];
    this.#root = root;
    this.#conditions = [
      process.version,
      ...paths.filter(existsSync).map((path) => sha256(readFileSync(path))),
    ];
  }

  /** A hash of all that decides the lab's result. */
  keyOf(lab: Lab): string {
    const { files, outside, flags } = readStudentFiles(
      join(this.#root, 'skeletons', lab.manifest.folder),
      lab,
    );
    return sha256(JSON.stringify([this.#conditions, lab.hash, files, outside, flags]));
  }

  read(lab: Lab, key: string): Result | undefined {
    const path = this.#pathOf(lab);
    const entry = existsSync(path) ? parseValidJson(readFileSync(path, 'utf8'), Entry) : undefined;
    // After a timeout, the next result may be different.
    return entry?.key === key && isFinal(entry.result) ? entry.result : undefined;
  }

  /** Puts the saved runs and pages of the last result back in `.lab/`. Files that are there may be newer, and stay. */
  restoreFailures(lab: Lab): void {
    const kept = this.#failuresOf(lab);
    for (const name of listFiles(kept))
      cpSync(join(kept, name), join(this.#root, '.lab', name), { force: false });
  }

  /** Keeps the result, with the lab's saved runs and their pages. */
  write(lab: Lab, key: string, result: Result): void {
    const saved = join(this.#root, '.lab');
    makeFolder(saved);
    for (const old of [this.#pathOf(lab), this.#failuresOf(lab)])
      rmSync(old, { recursive: true, force: true });
    writeFolder(this.#failuresOf(lab), (kept) => {
      const names = readdirSync(saved)
        .filter((name) => name.startsWith(`${lab.manifest.id}-`) && name.endsWith('.json'))
        .flatMap((name) => [name, name.replace(/json$/, 'html')])
        .filter((name) => existsSync(join(saved, name)));
      for (const name of names) cpSync(join(saved, name), join(kept, name), { recursive: true });
    });
    writeFile(this.#pathOf(lab), JSON.stringify({ key, result }));
  }

  #failuresOf({ manifest }: Lab): string {
    return join(this.#root, '.lab', 'pushes', manifest.id);
  }

  #pathOf({ manifest }: Lab): string {
    return join(this.#root, '.lab', 'pushes', `${manifest.id}.json`);
  }
}
