// These run as one test file, so that they share a browser.
import './address.ts';
import './commands.ts';
import './controls.ts';
import './debugger.ts';
import './explanation.ts';
import './panes.ts';
import './whole-run.ts';
