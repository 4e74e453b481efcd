import { types } from '#host/values';
import { quoted } from './layout.ts';
import { type ClassShape, classOf } from './shape.ts';

const sourceOf: (code: object) => string = Function.prototype.call.bind(Function.prototype.toString);

/**
 * Numbers the constants, classes and functions in encodings with one set of constants. Classes and functions are known by their name and
 * source text, because each node can have its own instances of them.
 */
export class Legend {
  static readonly #legends = new WeakMap<ReadonlySet<object>, Legend>();

  /** The legend of `constants`, brought up to date. */
  static of(constants: ReadonlySet<object>): Legend {
    let legend = Legend.#legends.get(constants);
    if (legend === undefined) {
      legend = new Legend();
      Legend.#legends.set(constants, legend);
    }
    if (legend.places.size !== constants.size) {
      for (const constant of constants) {
        if (!legend.places.has(constant)) legend.places.set(constant, `$${legend.places.size};`);
      }
    }
    return legend;
  }

  readonly places = new Map<unknown, string>();
  readonly #classes = new WeakMap<ClassShape, string>();
  /** By name: the source texts. */
  readonly #sources = new Map<string, string[]>();

  classTag(shape: ClassShape): string {
    let tag = this.#classes.get(shape);
    if (tag === undefined) {
      tag = `C${this.#tag(shape.name, classOf(shape.prototype))}`;
      this.#classes.set(shape, tag);
    }
    return tag;
  }

  functionTag(code: object): string {
    const name: unknown = types.isProxy(code) ? '' : Object.getOwnPropertyDescriptor(code, 'name')?.value;
    return `F${this.#tag(typeof name === 'string' ? name : '', code)}`;
  }

  /** Functions with the same name are numbered by their source text. */
  #tag(name: string, code: object | undefined): string {
    const source = code === undefined ? '' : sourceOf(code);
    const sources = this.#sources.get(name) ?? [];
    let number = sources.indexOf(source);
    if (number < 0) {
      number = sources.push(source) - 1;
      this.#sources.set(name, sources);
    }
    return `${number}:${quoted(name)}`;
  }
}
