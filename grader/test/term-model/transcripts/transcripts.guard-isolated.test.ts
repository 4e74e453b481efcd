/** `npm run generate` rewrites the output in the text files. */
import '../mocks.ts';
import { testTranscripts } from './transcript-tests.ts';

testTranscripts(import.meta.dirname);
