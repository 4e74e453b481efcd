/** The message of each test that compares a generated file. */
export const OUTDATED = 'A generated file is out of date. Run `npm run generate`, and review the changes';
