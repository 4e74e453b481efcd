/** Text that all students get from us, and that a roster can have by chance. It says nothing about anyone. */
import { toolFiles } from './tool-files.ts';

/** The examples in the handout and checks of Lab 1. */
const EXAMPLES = [
  'Lovelace, Ada',
  'ada@example.org',
  '000000',
  '001815',
  '123456',
  '525600',
  '970299',
  '999999',
  '1234567',
  '0123456789',
];

/** The examples, and the long numbers in the students' programs, whose tables of Unicode are full of possible student ids. */
export function coincidences(): Set<string> {
  const programs = [...toolFiles().files.values()].join('\n').replace(/\\[nrt]/g, ' ');
  return new Set([...EXAMPLES, ...(programs.match(/\b\d{6,}\b/g) ?? [])]);
}
