import { testAttacks } from '../attack-tests.ts';

await testAttacks(import.meta.filename);
