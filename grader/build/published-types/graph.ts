/** The types that a release publishes, as plain data. Reading it needs neither that release's compiler nor its packages. */
export interface TypeGraph {
  /** By entry point and exported name, as in `author simulate`. */
  readonly values: Readonly<Record<string, Type>>;
  readonly types: Readonly<Record<string, NamedType>>;
  readonly shapes: readonly Shape[];
}

/** The index of a shape, or the text of a type without parts, such as `string` or `"done"`. `<0>` is the first type parameter. */
export type Type = number | string;

export interface NamedType extends Arity {
  readonly type: Type;
}

/** How many type arguments a program may write. */
export interface Arity {
  readonly minTypeArguments: number;
  readonly maxTypeArguments: number;
}

export type Shape = Union | Foreign | Structure;

export interface Union {
  readonly kind: 'union';
  readonly members: readonly Type[];
}

/** An array, a tuple, or a type of the standard library or of a package. */
export interface Foreign {
  readonly kind: 'foreign';
  readonly name: string;
  readonly typeArguments: readonly Type[];
}

/** An object or a function. */
export interface Structure {
  readonly kind: 'structure';
  readonly name: string | undefined;
  /** It has private members, so a program can't make such an object. */
  readonly isNominal: boolean;
  /** An index signature is the field `[string]` or `[number]`. */
  readonly fields: readonly Slot[];
  readonly calls: readonly Signature[];
  readonly constructors: readonly Signature[];
}

/** A field or a parameter. A destructured parameter has an empty name. */
export interface Slot {
  readonly name: string;
  readonly type: Type;
  readonly isOptional: boolean;
}

export interface Signature extends Arity {
  readonly parameters: readonly Slot[];
  readonly result: Type;
}
