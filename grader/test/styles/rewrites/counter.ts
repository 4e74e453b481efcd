import { Scope, type SourceFile } from 'ts-morph';

/** Each instance counts the calls of its methods, so it never returns to an earlier state. */
export function counter(file: SourceFile): void {
  for (const owner of file.getClasses()) {
    owner.insertProperty(0, { scope: Scope.Private, name: 'callCount', initializer: '0' });
    for (const method of owner.getInstanceMethods()) method.insertStatements(0, 'this.callCount++;');
  }
}
