/** Loaded before the programs in the jail. They use only bytecode from the build, and never the cache that judges write. */
import { usePrecompiled } from '../system/compiled-code.ts';

usePrecompiled(import.meta.dirname);
