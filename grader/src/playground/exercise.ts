/** The data that a site gives the page for solving a lab. `authoring/site/` writes it, and the page and its workers read it. */
import type { SourceFile } from 'harness/runtime';
import type { Lab } from '../course/catalogue.ts';
import type { Course } from '../course/policy/course.ts';

/** The JSON in the page's `<script id="exercise">`. */
export interface Exercise {
  /** Such as `lab4`, or `tutorial`. */
  readonly id: string;
  /** Such as `Lab 4: Single-decree Paxos`. */
  readonly title: string;
  /** Such as `lab4-paxos`: the name of its folder in `skeletons/`. */
  readonly folder: string;
  readonly site: Site;
  /** In working order. A lab without stages has its parts here. */
  readonly stages: readonly Stage[];
  /** The files that a visitor begins with, including the given ones. */
  readonly starter: readonly SourceFile[];
  /** The paths of the read-only files. Their text is always that in `starter`. */
  readonly given: readonly string[];
  /** The patterns of the paths that a check reads, as in the lab's manifest. */
  readonly patterns: readonly string[];
  /** As in the tutorial: the checks are the scenarios in the visitor's `*.test.ts`, and there are no points. */
  readonly hasOwnTests?: boolean;
  readonly urls: Urls;
}

export interface Site {
  /** Keeps the work for two courses on one origin apart. An update of the site keeps it. */
  readonly id: string;
  readonly title: string;
  /** Whether the points are those of a course's students. Otherwise they are those of `learn`. */
  readonly isCourse: boolean;
  readonly indexUrl: string;
}

export interface Stage {
  /** The word for `--only`, such as `stage2`. */
  readonly only: string;
  readonly title: string;
  /** The points of its public checks. */
  readonly points: number;
  /** The id of its heading in the handout, or of the handout itself if no heading names it. */
  readonly anchor: string;
}

/** Addresses relative to the page. Those of scripts and data change with their content. */
export interface Urls {
  /** `CheckData` as JSON. */
  readonly checks: string;
  /** The three workers are ES modules. */
  readonly checkWorker: string;
  readonly judgeWorker: string;
  readonly languageWorker: string;
  /** `esbuild.wasm`. */
  readonly bundler: string;
  /** `TypeFiles` as JSON. */
  readonly types: string;
  /** The page with the lab's examples, if it has any. */
  readonly examples?: string;
  /** The folder that `learn` makes, as a zip file with one folder at its top. A course's site has none. */
  readonly folderZip?: string;
}

/** What the checking worker needs to check a lab. It has only public checks. */
export interface CheckData extends Pick<Exercise, 'hasOwnTests'> {
  readonly lab: Lab;
  /** The rules that the course's students have, or `SELF_STUDY`. */
  readonly course: Course;
  /** The requirements that have an example. */
  readonly exampleIds: readonly string[];
  /** The lab's `labels.ts`, as CommonJS. */
  readonly labels?: string;
  /** `harness/student`, which becomes part of each bundled submission. */
  readonly studentModule: string;
}

/** What the editor's compiler needs to know beside the visitor's files. */
export interface TypeFiles {
  /** As in `tsconfig.json`. */
  readonly compilerOptions: Readonly<Record<string, unknown>>;
  /** `harness/student` with its imports, the students' globals, and the standard library. */
  readonly files: readonly SourceFile[];
}
