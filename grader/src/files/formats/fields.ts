/** A JSON object that is not validated yet. Upgrades leave anything unexpected as it is, so that validation reports it. */
export type Fields = Readonly<Record<string, unknown>>;

export type Upgrade = (json: unknown) => unknown;

export function isFields(json: unknown): json is Fields {
  return typeof json === 'object' && json !== null && !Array.isArray(json);
}

/** Renames fields. If an object has both names, the new one wins. */
export function rename(json: unknown, names: Readonly<Record<string, string>>): unknown {
  if (!isFields(json)) return json;
  return Object.fromEntries(
    Object.entries(json).flatMap(([name, value]) => {
      const renamed = Object.hasOwn(names, name) ? names[name] : undefined;
      if (renamed === undefined) return [[name, value]];
      return Object.hasOwn(json, renamed) ? [] : [[renamed, value]];
    }),
  );
}

/** Upgrades those of the fields that exist. */
export function update(json: unknown, upgrades: Readonly<Record<string, Upgrade>>): unknown {
  if (!isFields(json)) return json;
  const copy = { ...json };
  for (const [name, upgrade] of Object.entries(upgrades))
    if (json[name] !== undefined) copy[name] = upgrade(json[name]);
  return copy;
}

export function each(upgrade: Upgrade): Upgrade {
  return (json) => (Array.isArray(json) ? json.map((one) => upgrade(one)) : json);
}
