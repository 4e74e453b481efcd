// The way in for the build task and F5: see .vscode/.
import { cli } from './start.mjs';

const [action, file] = process.argv.slice(2);
process.exitCode = await cli.runForEditor(action, file);
