import { testTranscripts } from './transcript-tests.ts';

testTranscripts(import.meta.filename);
