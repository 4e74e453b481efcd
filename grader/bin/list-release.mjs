// `npm run generate -- release`: lists the files of all commits since the last release as ours, and keeps the release's types.
import { loadBuildFile, root } from './build.mjs';

loadBuildFile('generate/release-lists.ts').extendLists(root);
loadBuildFile('published-types/kept-types.ts').keepTypes(root);
