import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

// Only a power failure shows whether a file was flushed, and flushing slows down each test that changes a term.
fs.fsyncSync = () => {};
syncBuiltinESMExports();
