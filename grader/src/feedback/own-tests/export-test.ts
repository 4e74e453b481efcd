import { inspect } from 'node:util';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import type { SavedFailure } from '../../judging/result/failure-record.ts';
import { formatFailure } from '../../judging/result/failure-text.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { findCheckSource } from './check-source.ts';

/**
 * Writes a saved failure as a student's test: the code of its check, with the values of the failed run. A list of the run's steps
 * would no longer fit once the bug is fixed.
 */
export function exportTest(lab: Lab, saved: SavedFailure): string {
  const { id, folder } = lab.manifest;
  const refuse = (reason: string): UsageError =>
    new UsageError(plainText(`${saved.check} can't be exported as a test: ${reason}.`));
  if (saved.lab !== id) throw refuse(`it is a failure of ${saved.lab}`);
  const check = lab.expected.find((one) => one.id === saved.check && !one.hidden);
  if (check === undefined) throw refuse('it is not a public check');
  if (saved.isOutdated || saved.hasOtherDelays)
    throw refuse('an earlier version saved it. Run --check again');
  if (saved.failure.replay?.path !== undefined && saved.fresh)
    throw refuse("the check doesn't find this run by itself. Repeat it with --replay");
  const source = findCheckSource(folder, check.id);
  if (source === undefined) throw refuse(`no top-level statement in labs/${folder}/checks declares it`);
  const options = [
    ...(saved.wrongStep === undefined ? [] : [`requires: [${literal(saved.wrongStep)}],`]),
    ...(check.kind === 'property' ? valuesOf(saved, source.parameters) : []),
  ].flatMap((text) => text.split('\n'));
  return [
    `// A failure of the check ${check.id}:`,
    ...plainText(formatFailure(saved.failure))
      .split('\n')
      .map((line) => `//   ${line}`),
    `// Save this as skeletons/${folder}/${check.id}.test.ts, and run:  ${commandLine(id, '--test')}`,
    "import { scenariosOf } from 'harness/author';",
    ...source.imports,
    '',
    `const scenario = scenariosOf<${source.type}>(${literal(check.part)});`,
    ...source.declarations.flatMap((text) => ['', text]),
    '',
    'scenario(',
    `  ${literal(saved.wrongStep === undefined ? check.title : `No step breaks requirement ${saved.wrongStep}`)},`,
    `  ${source.body},`,
    ...(options.length === 0 ? [] : ['  {', ...options.map((line) => `    ${line}`), '  },']),
    ');',
    '',
  ].join('\n');
}

function valuesOf({ failure: { replay, seed } }: SavedFailure, names: readonly string[]): readonly string[] {
  if (replay === undefined) return seed === undefined ? [] : [`seed: ${seed},`];
  // A run that was shrunk further may lack messages that correct nodes need.
  const isWhole = replay.lost.length === 0 && !replay.stopAtViolation;
  const values = isWhole ? replay.values : (replay.drawn ?? replay.values);
  const lines = values.flatMap((value, i) => [
    `// ${names[i]?.replace(/\s+/g, ' ') ?? `value ${i + 1}`}`,
    ...`${literal(value)},`.split('\n'),
  ]);
  return [
    '// The run that failed. Delete `values` to try random ones.',
    'values: [',
    ...lines.map((line) => `  ${line}`),
    '],',
  ];
}

function literal(value: unknown): string {
  return inspect(value, { depth: null, maxArrayLength: null, maxStringLength: null, breakLength: 100 });
}
