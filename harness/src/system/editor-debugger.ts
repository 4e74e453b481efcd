/** If VS Code debugs this process: the variables with which it attaches to a child process too. */
export function editorDebuggerEnv(): Readonly<Record<string, string | undefined>> | undefined {
  const { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS } = process.env;
  return VSCODE_INSPECTOR_OPTIONS ? { NODE_OPTIONS, VSCODE_INSPECTOR_OPTIONS } : undefined;
}
