import { FATES, formatStep, type Trace } from 'harness/trace';
import { label } from '../../../plain-text.ts';
import { labelOf, type MessageLabels } from '../../picture/run.ts';
import { answersOf, clientsOf } from './clients.ts';
import { fatesOf } from './messages.ts';

interface LabeledRun {
  readonly trace: Trace;
  readonly wrong?: { readonly step: number; readonly text: string } | undefined;
  readonly labels?: MessageLabels;
}

const MAX_LABEL_LENGTH = 60;

/**
 * Formats a run as a Mermaid sequence diagram. Arrows are horizontal, so a message is drawn where it arrives, and a lost message
 * where it was sent.
 */
export function mermaidDiagram({ trace, wrong, labels }: LabeledRun, violated?: string): string {
  const lines = [
    'sequenceDiagram',
    ...clientsOf(trace).map((client) => `  actor c${client} as client ${client}`),
    ...trace.nodes.map((node) => `  participant n${node} as node ${node}`),
  ];
  const { duplicates, lostIn } = fatesOf(trace);
  const all = trace.nodes.length > 1 ? `n${trace.nodes[0]},n${trace.nodes.at(-1)}` : `n${trace.nodes[0]}`;
  for (const step of trace.steps) {
    const { node, event, effects } = step;
    const isWrong = step.step === wrong?.step;
    if (isWrong) lines.push('  rect rgb(255, 215, 220)');
    if (event.type === 'deliver' && node !== undefined) {
      const twice = duplicates.has(step.step) ? ' (2×)' : '';
      lines.push(`  n${event.from}->>n${node}: ${escapeText(labelOf(event.message, labels))}${twice}`);
    } else if (event.type === 'lose' && node !== undefined) {
      lines.push(`  n${event.from}-xn${node}: ${escapeText(labelOf(event.message, labels))}${FATES.lost}`);
    } else if (event.type === 'request' && trace.hasClients) {
      lines.push(
        `  c${event.client}->>n${node}: ${event.isLateCopy ? 'late copy of ' : ''}${escapeText(labelOf(event.request, labels))}`,
      );
    } else {
      lines.push(`  Note over ${node === undefined ? all : `n${node}`}: ${escapeText(formatStep(step))}`);
    }
    for (const effect of effects) {
      if (effect.type === 'emit' && effect.client === undefined && node !== undefined)
        lines.push(`  Note over n${node}: ${escapeText(labelOf(effect.indication, labels))}`);
    }
    for (const { client, indication, isLost } of answersOf(step, trace)) {
      const text = escapeText(labelOf(indication, labels));
      lines.push(
        isLost ? `  n${node}--xc${client}: ${text}${FATES.lost}` : `  n${node}-->>c${client}: ${text}`,
      );
    }
    for (const { to, message, fate } of lostIn(step.step))
      lines.push(`  n${node}-xn${to}: ${escapeText(labelOf(message, labels))}${FATES[fate]}`);
    if (isWrong) {
      lines.push(`  Note over n${node}: ✗ Wrong step: ${escapeText(wrong?.text ?? '', 200)}`, '  end');
    }
  }
  if (violated !== undefined) lines.push(`  Note over ${all}: ✗ ${escapeText(violated, 200)}`);
  return `${lines.join('\n')}\n`;
}

/** Escapes characters that are special in Mermaid or HTML. */
function escapeText(text: string, maxLength = MAX_LABEL_LENGTH): string {
  return label(text, maxLength).replace(/[#;<>&`%{}\\]/g, (character) => `#${character.codePointAt(0)};`);
}
