import { clipTextToCodePoints } from '@quorate/shared/core';
import { signalingLimits } from '@quorate/shared/wire';

const numbered = /^(.*\S) ([2-9]|[1-9]\d{1,2})$/u;

/**
 * Returns the next name to try when `name` is taken: "tiger", "tiger 2", "tiger 3". A long name is truncated
 * to fit the number.
 */
export function getNextNumberedName(name: string): string {
  const [, base = name, number = '1'] = numbered.exec(name) ?? [];
  const suffix = ` ${Number(number) + 1}`;
  const maxBaseLength = signalingLimits.maxNameCodePoints - suffix.length;
  return clipTextToCodePoints(base, maxBaseLength).trimEnd() + suffix;
}
