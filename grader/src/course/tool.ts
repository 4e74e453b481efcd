/** The tool that created a result. Increase the version with every change that can affect a score. */
export const TOOL = {
  name: 'distributed-systems-labs',
  version: '0.1.0',
  node: process.version,
} as const;
