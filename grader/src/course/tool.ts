/** The tool that created a result. Each release needs a new version, also in package.json: npm doesn't install the same one twice. */
export const TOOL = {
  name: 'distributed-systems-labs',
  version: '5.0.0',
  node: process.version,
} as const;
