/** The student's page, relative to the folder of the report. */
export function studentPath(login: string): string {
  return `students/${login.toLowerCase()}.html`;
}
