import type { Mode } from 'harness/core';
import type { Lab } from './catalogue.ts';

/** The mode of a check, which is that of its part. */
export function modeOf(lab: Pick<Lab, 'manifest' | 'expected'>, id: string): Mode {
  const part = lab.expected.find((check) => check.id === id)?.part;
  return lab.manifest.parts.find((known) => known.id === part)?.mode ?? 'simulated';
}
