import { Scope, type SourceFile } from 'ts-morph';

/** Each instance lists the calls of its methods, so its state depends on their order. */
export function log(file: SourceFile, maxLength?: number): void {
  const trim =
    maxLength === undefined ? [] : [`if (this.callLog.length > ${maxLength}) this.callLog.shift();`];
  for (const owner of file.getClasses()) {
    owner.insertProperty(0, { scope: Scope.Private, name: 'callLog', type: 'string[]', initializer: '[]' });
    for (const method of owner.getInstanceMethods())
      method.insertStatements(0, [`this.callLog.push(${JSON.stringify(method.getName())});`, ...trim]);
  }
}
