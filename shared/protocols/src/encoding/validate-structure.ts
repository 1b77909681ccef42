import { WireError } from './wire-error.js';

/** Size limits for one MessagePack value. A correct sender never exceeds them. */
export const encodedValueLimits = {
  /**
   * Maximum size of one string. It is several times the largest value in a store command, and far more than
   * any other text needs.
   */
  maxStringBytes: 256 * 1024,
  /** Maximum size of one byte array. It fits a batch of log entries or one part of a snapshot. */
  maxBinaryBytes: 4 * 1024 * 1024,
  /** Maximum number of items in an array or map. No valid message or snapshot needs more. */
  maxItems: 65_536,
  /**
   * Maximum nesting depth. It fits a user's value (depth 32) inside a command, entry, message and frame, and
   * is far below the recursion limit.
   */
  maxDepth: 64,
} as const;

/** Maximum sizes of a single string, binary value and list. */
export type SizeLimits = { readonly [Limit in 'maxStringBytes' | 'maxBinaryBytes' | 'maxItems']: number };

/**
 * For each array or map that is being scanned, the number of items that remain, indexed by nesting depth. The
 * array `isMap` marks which levels are maps.
 */
const remainingItems = new Int32Array(encodedValueLimits.maxDepth + 1);
const isMap = new Uint8Array(encodedValueLimits.maxDepth + 1);

const wide = { u8: 1, u16: 2, u32: 4 } as const;

/**
 * Checks that the bytes are exactly one MessagePack value, without decoding it. Throws a `WireError` if a
 * declared string, array or map is incomplete or over the limits, if bytes follow the value, or if an
 * extension type is used.
 *
 * The decoder alone is unsafe. It allocates whatever a five-byte header declares, once per nesting level. It
 * also reads past a truncated character and caches the resulting key, so two nodes could decode the same
 * bytes differently.
 */
export function validateMessagePackStructure(
  bytes: Uint8Array,
  limits: SizeLimits = encodedValueLimits,
): void {
  const scanner = new Scanner(bytes, limits);
  let depth = 0;
  remainingItems[0] = 1;
  isMap[0] = 0;
  for (;;) {
    const left = remainingItems[depth] ?? 0;
    if (left === 0) {
      if (depth === 0) return scanner.end();
      depth -= 1;
      continue;
    }
    remainingItems[depth] = left - 1;
    const tag = scanner.tag();
    if (isMap[depth] === 1 && left % 2 === 0 && !isString(tag)) throw malformed('a key that is not a string');
    const items = scanner.skipValue(tag);
    if (items === scalar) continue;
    if (depth === encodedValueLimits.maxDepth)
      throw tooLarge('nesting', depth + 1, encodedValueLimits.maxDepth);
    depth += 1;
    isMap[depth] = isMapTag(tag) ? 1 : 0;
    remainingItems[depth] = isMapTag(tag) ? 2 * items : items;
  }
}

/** Returned by `skipValue` for a value that is not an array or map. */
const scalar = -1;

function isString(tag: number): boolean {
  return (tag >= 0xa0 && tag <= 0xbf) || (tag >= 0xd9 && tag <= 0xdb);
}

function isMapTag(tag: number): boolean {
  return tag <= 0x8f || tag === 0xde || tag === 0xdf;
}

const invalidUtf8 = 'text that is not valid UTF-8';

class Scanner {
  readonly #bytes: Uint8Array;
  readonly #limits: SizeLimits;
  #at = 0;

  constructor(bytes: Uint8Array, limits: SizeLimits) {
    this.#bytes = bytes;
    this.#limits = limits;
  }

  tag(): number {
    const tag = this.#bytes[this.#at];
    if (tag === undefined) throw malformed('an unexpected end');
    this.#at += 1;
    return tag;
  }

  /**
   * Skips the value or container header that starts with `tag`. Returns the number of items that follow, or
   * `scalar`.
   */
  skipValue(tag: number): number {
    if (tag <= 0x7f || tag >= 0xe0 || tag === 0xc0 || tag === 0xc2 || tag === 0xc3) return scalar;
    if (tag <= 0x8f) return tag & 0x0f;
    if (tag <= 0x9f) return tag & 0x0f;
    if (tag <= 0xbf) return this.#text(tag & 0x1f);
    switch (tag) {
      case 0xc4:
        return this.#binary(this.#length(wide.u8));
      case 0xc5:
        return this.#binary(this.#length(wide.u16));
      case 0xc6:
        return this.#binary(this.#length(wide.u32));
      case 0xcc:
      case 0xd0:
        return this.#skip(1);
      case 0xcd:
      case 0xd1:
        return this.#skip(2);
      case 0xca:
      case 0xce:
      case 0xd2:
        return this.#skip(4);
      case 0xcb:
      case 0xcf:
      case 0xd3:
        return this.#skip(8);
      case 0xd9:
        return this.#string(this.#length(wide.u8));
      case 0xda:
        return this.#string(this.#length(wide.u16));
      case 0xdb:
        return this.#string(this.#length(wide.u32));
      case 0xdc:
      case 0xde:
        return this.#items(this.#length(wide.u16));
      case 0xdd:
      case 0xdf:
        return this.#items(this.#length(wide.u32));
      default:
        throw malformed(`the unsupported type 0x${tag.toString(16)}`);
    }
  }

  end(): void {
    if (this.#at !== this.#bytes.length) throw malformed('trailing bytes');
  }

  #length(width: number): number {
    let length = 0;
    for (let i = 0; i < width; i++) length = length * 256 + this.tag();
    return length;
  }

  #string(length: number): number {
    const { maxStringBytes } = this.#limits;
    if (length > maxStringBytes) throw tooLarge('a string', length, maxStringBytes);
    return this.#text(length);
  }

  /** Skips a string and checks that it does not end in the middle of a UTF-8 character. */
  #text(length: number): number {
    let at = this.#at;
    this.#skip(length);
    while (at < this.#at) {
      const first = this.#bytes[at] ?? 0;
      const end = at + (first < 0x80 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4);
      if ((first >= 0x80 && first < 0xc2) || first > 0xf4 || end > this.#at) throw malformed(invalidUtf8);
      for (at += 1; at < end; at++) {
        if (((this.#bytes[at] ?? 0) & 0xc0) !== 0x80) throw malformed(invalidUtf8);
      }
    }
    return scalar;
  }

  #binary(length: number): number {
    const { maxBinaryBytes } = this.#limits;
    if (length > maxBinaryBytes) throw tooLarge('binary data', length, maxBinaryBytes);
    return this.#skip(length);
  }

  #items(count: number): number {
    const { maxItems } = this.#limits;
    if (count > maxItems) throw tooLarge('a list', count, maxItems);
    return count;
  }

  #skip(length: number): number {
    this.#at += length;
    if (this.#at > this.#bytes.length) throw malformed('an unexpected end');
    return scalar;
  }
}

function malformed(what: string): WireError {
  return new WireError('malformed', `invalid encoded value: it has ${what}`);
}

function tooLarge(what: string, size: number, maxSize: number): WireError {
  return new WireError('oversized', `${what} of ${size}; at most ${maxSize} are allowed`);
}
