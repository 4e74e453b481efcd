/** A reader such as `head` may stop early. The program still finishes its work. */
export function ignoreClosedOutput(): void {
  process.stdout.off('error', ignoreClosedPipe).on('error', ignoreClosedPipe);
}

function ignoreClosedPipe(error: NodeJS.ErrnoException): void {
  if (error.code !== 'EPIPE') throw error;
}
