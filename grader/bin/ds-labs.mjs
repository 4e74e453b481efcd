#!/usr/bin/env node
// Runs a command for the course that the working directory is part of.
import { loadCli } from './start.mjs';

const { runInWorkingDirectory } = await loadCli();
process.exitCode = await runInWorkingDirectory(process.argv.slice(2));
