// `npm run generate -- release`: lists the files of all commits since the last release as ours.
import { loadBuildFile, root } from './build.mjs';

loadBuildFile('generate/release-lists.ts').extendLists(root);
