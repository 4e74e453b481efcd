/** Clears all checkboxes in Markdown: `- [x] …` becomes `- [ ] …`. */
export function untick(text: string): string {
  return text.replace(/^(\s*[-*] )\[[xX]\]/gm, '$1[ ]');
}
