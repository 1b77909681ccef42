import { formatNumber } from './sentence.js';

/** Formats a range of log indexes, such as `entries 3 to 5`. */
export const formatEntryRange = (first: number, last: number): string =>
  first === last ? `${formatNumber(last)}번 엔트리` : `${formatNumber(first)}–${formatNumber(last)}번 엔트리`;

/** Formats a range of one sender's sequence numbers, such as `broadcasts 3 to 5`. */
export const formatBroadcastRange = (first: number, last: number): string =>
  first === last ? `${formatNumber(last)}번` : `${formatNumber(first)}–${formatNumber(last)}번`;
