/** The text of a style sheet, minified by grader/build/css.ts. */
declare module '*.css?inline' {
  const css: string;
  export default css;
}
