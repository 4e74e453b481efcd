/** The tool that created a result. Each release needs a new version, also in package.json: npm doesn't install the same one twice. */
export const TOOL = {
  name: 'distributed-systems-labs',
  version: '12.0.0',
} as const;

/** The file in `dist/` with the licenses of the packages that are bundled there, and its first line. */
export const NOTICES = 'THIRD-PARTY-NOTICES.txt';
export const NOTICES_HEADING = 'This software contains the following packages, under their own licenses.';
