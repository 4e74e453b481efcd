/** Commands add these rules themselves, but tests also call the gradebook directly. */
import { addPlatformRules } from '../src/platforms/rules.ts';

addPlatformRules();
