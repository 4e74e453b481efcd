export { expectFields } from 'harness/author';
