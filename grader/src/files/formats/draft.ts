/** Converts the draft of an oral exam. */

/** Format 5 doesn't say whether an outcome was refused, so one that wasn't recorded may have been. */
export function upgradeDraft(json: unknown): unknown {
  const { schema, outcome, recordedAs } = Object(json);
  const isUnrecorded = schema === 'oral-draft/5' && outcome !== '' && recordedAs === undefined;
  return isUnrecorded ? { ...Object(json), isRefused: true } : json;
}
