import { plainText } from '../plain-text.ts';

/** The line that shows a flag about files. Flags are stored in the words of a course, and without a course nothing is graded. */
export function fileNotice(flag: string, isSelfStudy: boolean): string {
  const text = isSelfStudy ? flag.replace(/^(changed, but|not) graded\b/, '$1 checked') : flag;
  return `Note: ${plainText(text)}`;
}
