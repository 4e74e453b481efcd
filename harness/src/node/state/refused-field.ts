/** A hidden field that throws when it is read. It is no part of its object's state. */

const getters = new WeakSet<object>();

export function refusedField(createError: () => Error): PropertyDescriptor {
  const get = (): never => {
    throw createError();
  };
  getters.add(get);
  return { get };
}

export function isRefusedField(field: PropertyDescriptor | undefined): boolean {
  return field?.get !== undefined && getters.has(field.get);
}
