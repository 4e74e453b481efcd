/** Loaded before the processes that grader/build/bytecode.ts starts, to save what they compile. */
import { precompile } from '../system/compiled-code.ts';

precompile(import.meta.dirname, (file) => /[\\/](judge\.cjs|typescript\.js)$/.test(file));
