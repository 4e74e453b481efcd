import { paragraph, type Terminal } from '../../terminal-text.ts';
import { pictureLines } from '../picture/draw/text.ts';
import type { ExamplePage } from './example-page.ts';

export function exampleText(
  { explanation, description = '', lesson }: ExamplePage,
  terminal: Terminal,
): string {
  const { sentence, picture } = explanation;
  const { bold, dim } = terminal.colour;
  const text = (line: string): string => paragraph(terminal, line, '');
  return [
    bold(text(sentence)),
    text(description),
    pictureLines(picture, terminal).join('\n'),
    text(lesson.harm),
    lesson.requirements.map((one) => text(`${dim(one.id)} ${one.text}`)).join('\n'),
  ].join('\n\n');
}
