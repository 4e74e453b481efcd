import { type Lab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { readRuleExamples } from '../../course/rule-examples.ts';
import { examplePage } from '../../feedback/examples/example-page.ts';
import { exampleText } from '../../feedback/examples/example-text.ts';
import { correctRun, labExamples } from '../../feedback/examples/lab-examples.ts';
import type { PageData } from '../../feedback/viewer/failure-page/page-data.ts';
import { writePicturePage } from '../../feedback/viewer/failure-page/write.ts';
import { openPage, shouldOpenUnasked } from '../../feedback/viewer/page/open-browser.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { plainText } from '../../plain-text.ts';
import { paragraph, table, terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';

/**
 * `npm run labN -- --example [requirement]`: writes a page with all recorded runs. It opens with that of `requirement`, or with the
 * correct run if that is empty. Returns the exit code.
 */
export async function showExample(lab: Lab, requirement: string): Promise<number> {
  const { id } = lab.manifest;
  const rules = readRuleExamples(lab).map((one) => examplePage(lab, one));
  const chosen = rules.find(({ lesson }) => lesson.requirements.some((one) => one.id === requirement));
  if (requirement !== '' && chosen === undefined) {
    const advice =
      rules.length === 0
        ? 'Use --example without a value.'
        : `These requirements have one: ${rules.map(({ check }) => check).join(', ')}`;
    throw new UsageError(`${id} has no example for "${plainText(requirement)}". ${advice}`);
  }
  const correct = correctRun(lab);
  const path = writeExamples(lab, correct ? [correct, ...rules] : rules, chosen, requirement);
  const terminal = terminalOf(process.stdout);
  const { bold } = terminal.colour;
  if (chosen) console.log(`${exampleText(chosen, terminal)}\n`);
  else {
    if (correct)
      console.log(`${bold(correct.title)}\n\n${paragraph(terminal, correct.description ?? '', '')}\n`);
    if (rules[0]) {
      const list = table(rules.map(({ check, title }) => [`  ${check}`, title]));
      console.log(`${bold('What goes wrong without a rule')}\n\n${list}\n`);
      console.log(
        `Show one of them here:  ${commandLine(id, `--example ${rules[0].lesson.requirements[0]?.id}`)}`,
      );
    }
  }
  console.log(`Open this page in a browser:  ${path}`);
  if (shouldOpenUnasked()) await openPage(path);
  return 0;
}

/** Writes the page of a plain `--example` if the lab has a correct run, and returns its path. */
export function writeCorrectRun(lab: Lab): string | undefined {
  return lab.manifest.example && writeExamples(lab, labExamples(lab));
}

function writeExamples(lab: Lab, pages: readonly PageData[], first = pages[0], requirement = ''): string {
  const { id } = lab.manifest;
  if (first === undefined) throw new UsageError(`${id} has no example run.`);
  const path = new SavedFailures(id, skeletonFolder(lab)).pictureOf(
    requirement ? `example-${requirement}` : 'example',
  );
  writePicturePage(path, { ...first, examples: pages });
  return path;
}
