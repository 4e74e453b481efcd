import * as z from 'zod';
import { UsageError } from '../../usage-error.ts';
import { isFields, type Upgrade } from './fields.ts';

/**
 * A format has the number of the release that last changed it, so no format that this tool knows has a higher one. Releases 1
 * and 2 both wrote `/1`; their data differs in its fields.
 */
export const FORMAT_VERSION = 13;

/** Today's schema of `origin.json` also reads this format. */
export const OLD_ORIGIN = 'lab-origin/5';

function parseName(schemaName: unknown): { format: string; version: number } | undefined {
  const [, format, version] =
    (typeof schemaName === 'string' && /^([a-z-]{1,40})\/([1-9]\d{0,8})$/.exec(schemaName)) || [];
  return format === undefined ? undefined : { format, version: Number(version) };
}

/** The error message for a schema name of a newer release, such as `lab-result/99`. Undefined for all other values. */
function newerVersionError(schemaName: unknown): string | undefined {
  return (parseName(schemaName)?.version ?? 0) > FORMAT_VERSION
    ? `written by a newer version (${String(schemaName)}); update the tool`
    : undefined;
}

/** Throws `UsageError` if a newer release wrote the file. */
export function requireKnownVersion(schemaName: unknown, file: string): void {
  const error = newerVersionError(schemaName);
  if (error !== undefined) throw new UsageError(`${file}: ${error}`);
}

/** A schema for all known versions of a format. `name` is the value of the field `schema` that `current` expects. */
export function anyVersion<T>(
  name: string,
  current: z.ZodType<T>,
  upgrade: Upgrade = (json) => json,
): z.ZodType<T> {
  return z.preprocess((json, context) => {
    if (!isFields(json)) return json;
    const { schema } = json;
    const message = newerVersionError(schema);
    if (message !== undefined) {
      // `isComplete`: the usual advice for a damaged file doesn't apply.
      context.addIssue({ code: 'custom', message, params: { isComplete: true } });
      return z.NEVER;
    }
    return upgrade(parseName(schema)?.format === parseName(name)?.format ? { ...json, schema: name } : json);
  }, current);
}
