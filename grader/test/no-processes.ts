import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';

/** Unit tests start no processes: a test that does belongs in a file `*.integration.test.ts`. */
for (const name of ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync'] as const) {
  const original = childProcess[name];
  Object.assign(childProcess, {
    [name]: (...args) => {
      // The first test that reads a lab fills the cache of the course.
      if (Array.isArray(args[1]) && args[1].some((word) => word.endsWith('lab-builder.cjs')))
        return original(...args);
      throw new Error(`A unit test called ${name}(). Move it to a file named *.integration.test.ts.`);
    },
  });
}
syncBuiltinESMExports();
