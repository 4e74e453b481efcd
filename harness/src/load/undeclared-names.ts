/** Makes a name that nothing declares throw, as in Node. SES would read it as `undefined`. `guards.ts` keeps `typeof` working. */
import { languageGlobals } from '#host/scripts';

let builtIns: ReadonlySet<string> | undefined;

/** Whether a submission can use this name without declaring it, unless `refusals.ts` refuses it. */
export function isBuiltIn(name: string): boolean {
  builtIns ??= new Set(languageGlobals());
  return name === 'structuredClone' || (builtIns.has(name) && name !== 'WebAssembly');
}

/** Makes all other names throw in code whose scope is `global`. Its own properties are found first, so they are as fast as before. */
export function refuseUndeclaredNames(global: object): void {
  const isUndeclared = (_: object, name: string | symbol): boolean =>
    typeof name === 'string' && !isBuiltIn(name);
  const refuse = (name: string | symbol): never => {
    throw new ReferenceError(`${String(name)} is not defined`);
  };
  const others = new Proxy(Object.freeze(Object.create(null)), {
    has: isUndeclared,
    get: (target, name) => (isUndeclared(target, name) ? refuse(name) : undefined),
    set: (_, name) => refuse(name),
  });
  Object.setPrototypeOf(global, others);
}
