/** Returns the length of a string in bytes when it is encoded as UTF-8. */
export function utf8Length(text: string): number {
  let length = 0;
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    // A surrogate pair encodes to four bytes, so each surrogate counts as two.
    const isSurrogate = unit >= 0xd800 && unit < 0xe000;
    length += unit < 0x80 ? 1 : unit < 0x800 || isSurrogate ? 2 : 3;
  }
  return length;
}

const loneSurrogate = /[\ud800-\udfff]/u;

/**
 * Returns whether a string has no lone surrogates. A lone surrogate may change when it is encoded and
 * decoded.
 */
export function isWellFormed(text: string): boolean {
  return !loneSurrogate.test(text);
}

/**
 * Returns whether two arrays contain the same bytes. It is not constant-time, so do not use it for secrets.
 */
export function equalBytes(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let at = 0; at < a.length; at += 1) if (a[at] !== b[at]) return false;
  return true;
}
