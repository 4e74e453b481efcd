import type { Body } from '../checks/lab-test.ts';
import { PropertyViolation } from '../sim/errors.ts';

/** Makes a simulated run fail after its last step, because only failures have a trace. */
export function withPlannedEnd(body: Body<unknown>): Body<unknown> {
  const ending =
    <A extends readonly unknown[]>(run: (...args: A) => unknown) =>
    (...args: A): never => {
      run(...args);
      throw new PropertyViolation('The run ends here', 'as planned');
    };
  if (typeof body === 'function') return ending(body);
  return body.kind === 'property' ? { ...body, run: ending(body.run) } : body;
}
