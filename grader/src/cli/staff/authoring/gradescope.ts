import { join, relative } from 'node:path';
import { requireListed } from '../../../authoring/handout/listed-labs.ts';
import { readSecrets } from '../../../authoring/handout/secrets.ts';
import { builtPart } from '../../../course/built-labs.ts';
import { FULL_POINTS, type Lab, readLabOf } from '../../../course/catalogue.ts';
import { commandLine } from '../../../course/command-line.ts';
import { readCourseHere } from '../../../course/course-here.ts';
import { outputFile } from '../../../course/output-file.ts';
import { parseLabs } from '../../../course/parse-labs.ts';
import { requireValidPoints } from '../../../course/points.ts';
import type { Course } from '../../../course/policy/course.ts';
import { passTermsOf } from '../../../course/policy/pass-mark.ts';
import { EXCHANGE_FOLDER, isInCourseContainer } from '../../../course-container.ts';
import { sha256 } from '../../../files/hash.ts';
import type { Round } from '../../../platforms/gradescope/settings.ts';
import { autograderZip, isAutograderZip } from '../../../platforms/gradescope/zip.ts';
import {
  announceTermRules,
  drawSeeds,
  outsideRepository,
  privateFolderAt,
  privateFolderPath,
  requireCurrentTerm,
} from '../../../term/gradebook/gradebook.ts';
import { toolHash } from '../../../term/grading/tool-hash.ts';
import { UsageError } from '../../../usage-error.ts';

export interface GradescopeOptions {
  readonly labs?: string | undefined;
  readonly out?: string | undefined;
  readonly update?: string | undefined;
  readonly private?: string | undefined;
  readonly hidden?: boolean | undefined;
  /** The assignment's timeout in Gradescope, in minutes. */
  readonly timeout?: number | undefined;
}

const DEFAULT_MINUTES = 10;
const MAX_MINUTES = 40;
const RISK =
  "Risk: Gradescope normally can't start the jail. Student code that breaks out of its restrictions could then read the hidden checks and secret seeds, and send them over the network. Keep the zip private.";

/** `npm run handout -- --gradescope`: writes the autograder of one lab. Returns the exit code. */
export function gradescopeCommand(root: string, options: GradescopeOptions): number {
  const { timeout = DEFAULT_MINUTES, hidden = false } = options;
  if (options.update !== undefined)
    throw new UsageError('--gradescope and --update exclude each other. Use only one.');
  if (timeout > MAX_MINUTES)
    throw new UsageError(`--timeout is in minutes, and Gradescope allows at most ${MAX_MINUTES}.`);
  const term = announceTermRules(privateFolderPath(options.private))?.course;
  const course = term ?? readCourseHere();
  const lab = chooseLab(options.labs, term);
  const { id } = lab.manifest;
  const parent = isInCourseContainer() ? EXCHANGE_FOLDER : join(root, '..');
  const out = outsideRepository(options.out ?? join(parent, `${id}-autograder.zip`));
  if (!/\.zip$/i.test(out))
    throw new UsageError(`With --gradescope, --out names a zip file, such as ../${id}-autograder.zip.`);
  if (hidden && !lab.staff)
    throw new UsageError(
      `This course has no hidden checks of ${id}. Add them to solutions-private/, or omit --hidden.`,
    );
  const publicPoints = FULL_POINTS - lab.hiddenPoints;
  if (!hidden && publicPoints === 0)
    throw new UsageError(`Only the hidden checks of ${id} have points. Add --hidden.`);

  const file = outputFile(out, isAutograderZip);
  file.check();

  const terms = {
    ...passTermsOf(course, id),
    safetyLimit: course.safetyLimit,
    suggestEdits: course.suggestEdits,
    toolHash: toolHash(),
    unofficial: [],
  };
  const full = hidden ? fullRound(lab, options.private) : undefined;
  const zip = autograderZip(
    root,
    { terms, open: publicRound(lab), full },
    timeout,
    readSecrets(root, options.private),
  );
  file.write(zip);

  console.log(`${relative(process.cwd(), out)}: ${id}, ${(zip.length / 1e6).toFixed(1)} MB`);
  console.log(
    `In Gradescope, choose Ubuntu 22.04, ${FULL_POINTS} autograder points and a timeout of ${timeout} minutes.`,
  );
  if (hidden) console.log(RISK);
  else if (publicPoints < FULL_POINTS)
    console.log(
      `It has no hidden checks. The ${publicPoints} points of the public checks are scaled to ${FULL_POINTS}.`,
    );
  return 0;
}

function chooseLab(labs: string | undefined, term: Course | undefined): Lab {
  const [number, other] = labs === undefined ? [] : requireListed(parseLabs(labs), term);
  if (number === undefined || other !== undefined)
    throw new UsageError(
      `An autograder grades one lab:  ${commandLine('handout', `--gradescope --lab ${number ?? 3}`)}`,
    );
  const lab = readLabOf(term ?? readCourseHere(), number);
  requireValidPoints(lab);
  return lab;
}

function publicRound({ manifest, expected, hiddenPoints }: Lab): Round {
  const text = builtPart(manifest.folder, 'public');
  const built: Pick<Lab, 'manifest' | 'requirements' | 'checks'> = JSON.parse(text);
  return {
    lab: {
      ...built,
      expected: expected.filter(({ hidden }) => !hidden),
      staff: false,
      hiddenPoints,
      hash: sha256(text),
    },
    seeds: [manifest.seed],
  };
}

function fullRound(lab: Lab, privateFolder: string | undefined): Round {
  const { id, seed } = lab.manifest;
  const folder = privateFolderAt(privateFolder);
  requireCurrentTerm(folder);
  const secret = drawSeeds(folder, [id])[id];
  return { lab, seeds: [seed, ...(secret ?? [])] };
}
