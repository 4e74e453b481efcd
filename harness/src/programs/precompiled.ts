/** Loaded before the programs of official grading. They use only bytecode from the build, and never the cache that judges write. */
import { usePrecompiled } from '../system/compiled-code.ts';

usePrecompiled(import.meta.dirname);
