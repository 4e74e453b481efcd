import type { MethodDeclaration, Node, SourceFile } from 'ts-morph';

/** Turns methods into fields with arrow functions. */
export function arrows(file: SourceFile): void {
  for (const owner of file.getClasses()) {
    const methods = owner.getInstanceMethods().filter((method) => !method.isGenerator());
    const fields = methods.map((method) => ({
      name: method.getName(),
      scope: method.getScope(),
      hasOverrideKeyword: method.hasOverrideKeyword(),
      initializer: arrowOf(method),
    }));
    for (const method of methods) method.remove();
    // They come first, because the initializers of other fields may call them.
    owner.insertProperties(0, fields);
  }
}

function arrowOf(method: MethodDeclaration): string {
  const list = (nodes: Node[]) => nodes.map((node) => node.getText()).join(', ');
  const generics = list(method.getTypeParameters());
  const result = method.getReturnTypeNode()?.getText();
  const head = `${generics && `<${generics}>`}(${list(method.getParameters())})${result ? `: ${result}` : ''}`;
  return `${head} => ${method.getBodyOrThrow().getText()}`;
}
