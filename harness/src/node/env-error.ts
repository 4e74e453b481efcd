import { hardenClass } from './harden.ts';

/** Thrown when a node breaks a rule of its `Env`. */
export class EnvError extends Error {
  constructor(
    /** The call, as the node wrote it: `env.send(7, …)`. */
    readonly call: string,
    /** The rule it breaks. */
    readonly rule: string,
    /** What to write instead. */
    readonly instead: string,
  ) {
    super(`${call}: ${rule} ${instead}`);
    this.name = 'EnvError';
  }
}

hardenClass(EnvError);

/** Thrown when a handler exceeds its limit of effects, usually in an endless loop. */
export class TooManyEffects extends EnvError {}
hardenClass(TooManyEffects);
