/**
 * Everything outside the jail that can affect a result. The build hashes it: results stay valid while the
 * hash is the same.
 */
export { readFolder } from '../../submissions/read-folder.ts';
export { readRepository } from '../../submissions/read-repository.ts';
export { gradeLab } from './grade.ts';
export { searchForHarm } from './search.ts';
