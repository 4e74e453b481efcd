/** What a visitor can solve on a site, taken from the files that students get. So it has no hidden check. */
import type { SourceFile } from 'harness/runtime';
import picomatch from 'picomatch';
import type { Tree } from '../../course/assignment-manifest.ts';
import { prebuiltPath } from '../../course/built-labs.ts';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { checksIn, sum } from '../../course/stages.ts';
import { sha256 } from '../../files/hash.ts';
import type { CheckData, Exercise, Stage } from '../../playground/exercise.ts';
import { textOf } from './markdown-html.ts';
import type { SiteSource } from './source.ts';

/** An exercise before it has a place on a site. */
export interface Task {
  readonly exercise: Omit<Exercise, 'site' | 'urls'>;
  readonly checks: CheckData;
}

export function titleOfLab({ manifest }: Lab): string {
  return `${labName(manifest.id)}: ${manifest.title}`;
}

/** `handout` is HTML. */
export function labTask(
  whole: Lab,
  handout: string,
  exampleIds: readonly string[],
  source: SiteSource,
): Task {
  const { repository, course } = source;
  const lab = publicLab(whole, repository);
  const { id, folder, given, files } = lab.manifest;
  const labels = repository.get(`dist/${prebuiltPath(folder, 'labels')}`)?.toString('utf8');
  return {
    exercise: {
      id,
      title: titleOfLab(lab),
      folder,
      stages: stagesOf(lab, handout),
      starter: starterOf(lab, repository),
      given,
      patterns: files,
    },
    checks: {
      lab,
      course,
      exampleIds,
      ...(labels !== undefined && { labels }),
      studentModule: textIn(repository, 'dist/student.js'),
    },
  };
}

/** The lab as `readLab` returns it in `repository`, without its code for real processes. */
function publicLab({ manifest, expected, hiddenPoints }: Lab, repository: Tree): Lab {
  const text = textIn(repository, `dist/${prebuiltPath(manifest.folder, 'public')}`);
  const { requirements, checks }: Pick<Lab, 'requirements' | 'checks'> = JSON.parse(text);
  return {
    manifest,
    requirements,
    expected: expected.filter(({ hidden }) => !hidden),
    staff: false,
    hiddenPoints,
    checks,
    hash: sha256(text),
  };
}

export function textIn(repository: Tree, path: string): string {
  const content = repository.get(path);
  if (content === undefined) throw new Error(`The students' repository has no ${path}`);
  return content.toString('utf8');
}

/** The files that a check reads. Sample tests need the command line. */
function starterOf({ manifest }: Lab, repository: Tree): SourceFile[] {
  const under = `skeletons/${manifest.folder}/`;
  const isRead = picomatch([...manifest.files], { ignore: '**/*.test.ts' });
  return [...repository]
    .filter(([path]) => path.startsWith(under))
    .map(([path, content]) => ({ path: path.slice(under.length), text: content.toString('utf8') }))
    .filter(({ path }) => isRead(path) || manifest.given.includes(path));
}

function stagesOf(lab: Lab, handout: string): Stage[] {
  const headings = [...handout.matchAll(/<h[23] id="([^"]*)">(.*?)<\/h[23]>/gs)];
  const anchorOf = (isNamed: (heading: string) => boolean): string | undefined =>
    headings.find(([, , html = '']) => isNamed(textOf(html)))?.[1];
  const stage = (only: string, title: string, checks: Lab['expected'], anchor?: string): Stage => ({
    only,
    title,
    points: sum(checks.map(({ points }) => points)),
    anchor: anchor ?? anchorOf((heading) => heading.includes(title)) ?? 'handout',
  });
  const { stages, parts } = lab.manifest;
  if (stages !== undefined)
    return stages.map(({ id, title }, i) => {
      const numbered = anchorOf((heading) => /^Stage (\d+)\b/.exec(heading)?.[1] === String(i + 1));
      return stage(`stage${i + 1}`, title, checksIn(lab, id), numbered);
    });
  return parts.flatMap(({ id, title }) => {
    const checks = lab.expected.filter(({ part }) => part === id);
    return checks.length === 0 ? [] : stage(id, title, checks);
  });
}
