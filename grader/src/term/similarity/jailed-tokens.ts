/**
 * Runs in the jail: splits the code of submissions into tokens, to compare them. A text may crash the parser
 * or make it hang.
 */

import { readRequest, writeRecord } from '../../jail/records.ts';
import { TokensRequest } from './token-records.ts';
import { tokensOf } from './tokens.ts';

const { submissions } = TokensRequest.parse(await readRequest());
for (const [submission, texts] of submissions.entries()) {
  writeRecord({ submission, texts: texts.map((text) => tokensOf(text) ?? null) });
}
process.exit(0);
