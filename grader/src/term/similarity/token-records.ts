import * as z from 'zod';

/** The texts of each submission to split into tokens. */
export const TokensRequest = z.object({ submissions: z.array(z.array(z.string())) });

/** The tokens of a text: their kinds, and their starts as offsets into the text. */
export const Tokens = z.object({
  kinds: z.array(z.string()).readonly(),
  starts: z.array(z.int().nonnegative()).readonly(),
});
export type Tokens = z.infer<typeof Tokens>;

/** One JSON line per submission, in order. A text that can't be parsed is null. */
export const TokensRecord = z.object({
  submission: z.int().nonnegative(),
  texts: z.array(Tokens.nullable()),
});

/** The kind of token at both ends of a function. */
export const EDGE = '|';
