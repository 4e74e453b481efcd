/** The setup file of `labs/vitest.config.ts`. */
import * as vitest from 'vitest';
import { registerChecks } from './editor-checks.ts';

await registerChecks(vitest, (url) => import(url));
