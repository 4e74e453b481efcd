/** Characters that could end a script, or hide or reorder text in the source of a page. */
const UNSAFE = /[<>&\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

/** Serializes a value for a `<script type="application/json">`. Any text from a submission is safe. */
export function jsonInPage(value: unknown): string {
  return JSON.stringify(value).replace(UNSAFE, (character) =>
    Array.from({ length: character.length }, (_, i) => {
      const unit = character.charCodeAt(i).toString(16).padStart(4, '0');
      return `\\u${unit}`;
    }).join(''),
  );
}

/** Escapes text for HTML. */
export function textInPage(text: string): string {
  return text.replace(/[<>&"'\p{Cf}\p{Zl}\p{Zp}]/gu, (character) => `&#${character.codePointAt(0)};`);
}
