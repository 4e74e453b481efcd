/** The types of the one function that we use. The package's versions that run on Node 20 have none. */
declare module 'fs-native-extensions' {
  /** Locks an open file until it is closed. False if the file is locked already. */
  export function tryLock(descriptor: number): boolean;
}
