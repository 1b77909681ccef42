/** Names and words of up to so many letters are shown whole. */
const wholeMax = 16;
/** So much of a beginning is left where what differs comes later. */
const headMax = 3;
/** What stands before a name is none by itself: Ms, Dr. */
const titleMax = 3;

/**
 * The shortest form of each name that is nobody else's: `Maximilian Alexandrov` is Maximilian, or M. Alexandrov where there is another one. Names
 * that are short stay as they are.
 */
export function shortNames(names: readonly string[]): readonly string[] {
  // The number that distinguishes two equal names must survive shortening.
  const parts = names.map((name) => /^(.*?)( \(\d+\))?$/s.exec(name) ?? []);
  const shortened = shorten(parts.map(([, base = '']) => base));
  return parts.map(([, , suffix = ''], i) => `${shortened[i]}${suffix}`);
}

function shorten(names: readonly string[]): readonly string[] {
  return names.map((name) => {
    if (name.length <= wholeMax) return name;
    const mine = formsOf(name);
    const others = names.filter((other) => other !== name);
    const isFree = (form: string, at: number): boolean =>
      others.every((other) => other !== form && formsOf(other)[at] !== form);
    return mine.find((form, at) => form !== '' && isFree(form, at)) ?? whatDiffers(name, others);
  });
}

/** From the shortest to the longest; empty where a name has none. */
function formsOf(name: string): readonly string[] {
  const words = name.split(' ');
  const [first = '', second = ''] = words;
  const last = words.length > 1 ? words.at(-1) : undefined;
  const forms = [
    first.length > titleMax ? first : '',
    `${first} ${second}`.trim(),
    last === undefined ? '' : `${first.slice(0, 1)}. ${last}`,
  ];
  return forms.map((form) => (form.length > wholeMax ? '' : form));
}

/** A long text that begins like one of the others, without what they share: `spa…onion`. */
export function whatDiffers(text: string, others: readonly string[]): string {
  if (text.length <= wholeMax) return text;
  const shared = Math.max(0, ...others.map((other) => (other === text ? 0 : sharedBy(text, other))));
  if (shared < wholeMax / 2) return text;
  const from = Math.max(text.lastIndexOf(' ', shared) + 1, shared - titleMax);
  return `${text.slice(0, headMax)}…${text.slice(from)}`;
}

function sharedBy(one: string, other: string): number {
  let count = 0;
  while (count < one.length && one[count] === other[count]) count++;
  return count;
}
