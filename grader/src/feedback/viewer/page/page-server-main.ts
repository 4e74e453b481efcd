/** The background process of `page-address.ts`. It prints one line: an empty one when it is ready, or else the problem. */
import { servePages } from './page-server.ts';

servePages(process.argv[2] ?? '').then(
  () => console.log(''),
  (error: Error) => console.log(error.message),
);
