import { splitGraphemes } from '@quorate/protocols/core';

/** Names and commands of up to this many characters are not abbreviated. */
const maxFullLength = 16;
/** The number of leading characters to keep when a common prefix is elided. */
const prefixLength = 3;
/** A first word of up to this many characters, such as Ms or Dr, is treated as a title and not used alone. */
const maxTitleLength = 3;

/**
 * Abbreviates each long name to its shortest unique form. For example, `Maximilian Alexandrov` becomes
 * `Maximilian`, or `M. Alexandrov` if there is another Maximilian.
 */
export function abbreviateNames(names: readonly string[]): readonly string[] {
  // The number that distinguishes two equal names must survive shortening.
  const parts = names.map((name) => /^(.*?)( \(\d+\))?$/s.exec(name) ?? []);
  const shortened = shorten(parts.map(([, base = '']) => base));
  return parts.map(([, , suffix = ''], i) => `${shortened[i]}${suffix}`);
}

function shorten(names: readonly string[]): readonly string[] {
  return names.map((name) => {
    if (name.length <= maxFullLength) return name;
    const mine = formsOf(name);
    const others = names.filter((other) => other !== name);
    const isFree = (form: string, at: number): boolean =>
      others.every((other) => other !== form && formsOf(other)[at] !== form);
    return mine.find((form, at) => form !== '' && isFree(form, at)) ?? elideCommonPrefix(name, others);
  });
}

/** Returns a name's abbreviations from shortest to longest. A form that does not apply is an empty string. */
function formsOf(name: string): readonly string[] {
  const words = name.split(' ');
  const [first = '', second = ''] = words;
  const last = words.length > 1 ? words.at(-1) : undefined;
  const forms = [
    first.length > maxTitleLength ? first : '',
    `${first} ${second}`.trim(),
    last === undefined ? '' : `${splitGraphemes(first)[0] ?? ''}. ${last}`,
  ];
  return forms.map((form) => (form.length > maxFullLength ? '' : form));
}

/** Shortens a long text by eliding the prefix that it shares with one of the others, as in `spa…onion`. */
export function elideCommonPrefix(text: string, others: readonly string[]): string {
  if (text.length <= maxFullLength) return text;
  const letters = splitGraphemes(text);
  const shared = Math.max(
    0,
    ...others.map((other) => (other === text ? 0 : commonPrefixLength(letters, splitGraphemes(other)))),
  );
  if (shared < maxFullLength / 2) return text;
  const from = Math.max(letters.lastIndexOf(' ', shared) + 1, shared - maxTitleLength);
  return [...letters.slice(0, prefixLength), '…', ...letters.slice(from)].join('');
}

function commonPrefixLength(one: readonly string[], other: readonly string[]): number {
  let count = 0;
  while (count < one.length && one[count] === other[count]) count++;
  return count;
}
