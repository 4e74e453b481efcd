/** One step from an object to something it holds: a field or an index. */
export type Step = string | number;

const IDENTIFIER = /^[A-Za-z_$][\w$]*$/;

/** How many characters of a field's name a path shows. */
const MAX_CHARACTERS = 40;

/** How many steps of a path are shown. */
const MAX_STEPS = 12;

/** Writes a path as the JavaScript that reads it, such as `message.slots[3].value`. */
export function renderPath(root: string, steps: readonly Step[]): string {
  const shown = steps.slice(0, MAX_STEPS).reduce<string>(renderStep, root);
  return steps.length <= MAX_STEPS ? shown : `${shown}…`;
}

function renderStep(from: string, step: Step): string {
  if (typeof step === 'number') return `${from}[${step}]`;
  return IDENTIFIER.test(step) ? `${from}.${step}` : `${from}[${quoted(step)}]`;
}

function quoted(key: string): string {
  return JSON.stringify(key.length <= MAX_CHARACTERS ? key : `${key.slice(0, MAX_CHARACTERS)}…`);
}
