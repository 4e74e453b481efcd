// `npm run generate`: renews the generated files of this repository. grader/build/generate/steps.ts lists them.
import { buildAll, isStale, loadBuildFile, root } from './build.mjs';

if (process.argv.length > 2) {
  console.error('npm run generate takes no arguments.');
  process.exit(2);
}
if (isStale()) await buildAll();
const steps = loadBuildFile('generate/steps.ts').stepsOf(root);
process.exitCode = loadBuildFile('generate/run-steps.ts').runSteps(root, steps, console.log);
