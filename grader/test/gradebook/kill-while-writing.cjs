// Preloaded: kills the process at the moment $KILL_AT. Each file below $KILL_IN has three: half written, written, and renamed.
const fs = require('node:fs');
const { syncBuiltinESMExports } = require('node:module');

const { writeFileSync, renameSync } = fs;
const isWatched = (path) => String(path).startsWith(process.env.KILL_IN) && path.endsWith('.scratch');
let left = Number(process.env.KILL_AT);
const moment = () => --left === 0 && process.kill(process.pid, 'SIGKILL');

fs.writeFileSync = (path, content, options) => {
  if (isWatched(path)) {
    writeFileSync(path, content.slice(0, content.length / 2), options);
    moment();
  }
  writeFileSync(path, content, options);
};
fs.renameSync = (from, to) => {
  if (isWatched(from)) moment();
  renameSync(from, to);
  if (isWatched(from)) moment();
};
syncBuiltinESMExports();
