// These run as one test file, so that they share a browser.
import './failure-page/commands.ts';
import './failure-page/debugger.ts';
import './failure-page/explanation.ts';
import './failure-page/whole-run.ts';
