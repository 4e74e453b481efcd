/** `deadline` notices new pushes and changed checks. `npm run generate` rewrites the output in the text files. */
import '../../term-model/mocks.ts';
import { testTranscripts } from '../../term-model/transcripts/transcript-tests.ts';

testTranscripts(import.meta.dirname);
