import { formatEffect, formatMessage, formatStep, type JsonValue, type Trace } from 'harness/trace';
import type { Lab } from '../../course/catalogue.ts';
import { labelIn } from '../../feedback/explanation/message-labels.ts';

/** For an author who chooses the key steps. */
export function numberedSteps({ manifest }: Lab, { steps }: Trace): string {
  const format = (message: JsonValue): string => labelIn(manifest.id, message) ?? formatMessage(message);
  const lines = steps.map((one) => {
    const effects = one.effects.map((effect) => {
      if (effect.type === 'send')
        return `${format(effect.message)} to ${effect.to}${effect.fate === 'sent' ? '' : ` (${effect.fate})`}`;
      return effect.type === 'put' ? `put ${effect.key}` : formatEffect(effect, format);
    });
    return `${String(one.step).padStart(4)}  ${one.time} ms  ${[formatStep(one, format), ...effects].join('; ')}`;
  });
  return lines.join('\n');
}
