// Runs a command for the course in this checkout, whatever the working directory is.
import { loadCli } from './start.mjs';

delete process.env.DS_LABS_COURSE;
const { runCli } = await loadCli();
process.exitCode = await runCli(process.argv.slice(2));
