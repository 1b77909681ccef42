const texts = /"(?:[^"\\]|\\.)*"/g;
const numbers = /-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/gi;

/**
 * Returns whether every number in a JSON text survives parsing exactly. Digits beyond about the sixteenth are
 * silently lost.
 */
export function preservesNumberPrecision(json: string): boolean {
  const literals = json.replaceAll(texts, '').match(numbers) ?? [];
  return literals.every((literal) => digitsOf(literal) === digitsOf(String(Number(literal))));
}

/** Normalises a number literal to its significant digits and an exponent. */
function digitsOf(literal: string): string | null {
  const [, whole, fraction = '', exponent = '0'] =
    /^-?(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i.exec(literal) ?? [];
  if (whole === undefined) return null;
  const digits = `${whole}${fraction}`.replace(/^0+/, '');
  const short = digits.replace(/0+$/, '');
  return short === '' ? '0' : `${short}e${Number(exponent) - fraction.length + digits.length - short.length}`;
}
