// The way into every command.
import { cli } from './start.mjs';

process.exitCode = await cli.runCli(process.argv.slice(2));
