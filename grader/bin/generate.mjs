// `npm run generate`: renews the generated files of this repository. grader/build/generate/steps.ts lists them.
import { buildAll, isStale, loadBuildFile, root } from './build.mjs';

// The steps work on this checkout, whichever course the variable names.
delete process.env.DS_LABS_COURSE;
if (isStale()) await buildAll();
const steps = loadBuildFile('generate/steps.ts').stepsOf(root);
process.exitCode = loadBuildFile('generate/run-steps.ts').runSteps(
  root,
  steps,
  process.argv.slice(2),
  console.log,
);
