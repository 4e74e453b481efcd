import type { Lab } from '../../course/catalogue.ts';
import { readMutants } from '../lab/mutants.ts';
import type { Audited } from './audit.ts';

/** Lists the requirements of a lab's handout with their checks and mutants. */
export function listRequirements(lab: Lab): string {
  const mutants = readMutants(lab);
  const list = (label: string, names: readonly string[]) =>
    `      ${label.padEnd(8)} ${names.length === 0 ? 'none' : names.join(', ')}`;
  return lab.requirements
    .map(({ id, text }) =>
      [
        `${id.padEnd(5)} ${text}`,
        list(
          'checks',
          checksFor(lab, id).map((check) => check.id),
        ),
        list(
          'mutants',
          mutants.filter(({ breaks }) => breaks === id).map(({ name }) => name),
        ),
      ].join('\n'),
    )
    .join('\n');
}

/** Lists requirements without a check, or without a mutant that one of their checks catches. */
export function requirementFaults(lab: Lab, audited: readonly Audited[]): string[] {
  return lab.requirements.flatMap(({ id }) => {
    const mutants = audited.filter(({ mutant }) => mutant?.breaks === id);
    if (mutants.some((one) => isCaughtFor(lab, one, id))) return [];
    if (checksFor(lab, id).length === 0) return [`requirement ${id} has no check`];
    if (mutants.length === 0) return [`requirement ${id} has no mutant that breaks it`];
    return [`requirement ${id}: none of its checks catches a mutant that breaks it`];
  });
}

/** Whether a check of the requirement fails, or any check names the requirement. */
function isCaughtFor(lab: Lab, { outcomes }: Audited, id: string): boolean {
  return (
    checksFor(lab, id).some((check) => outcomes.get(check.id)?.verdict === 'fail') ||
    [...outcomes.values()]
      .flatMap(({ failure, wrongSteps = [] }) => [failure, ...wrongSteps])
      .some((failure) => (failure?.requirement ?? failure?.run?.firstViolation?.requirement) === id)
  );
}

function checksFor({ expected }: Lab, requirement: string) {
  return expected.filter(({ requires }) => requires.includes(requirement));
}
