/**
 * A set of sequence numbers from one sender: all numbers up to the watermark `upTo`, plus the sorted numbers
 * in `ahead`, which never contains `upTo + 1`.
 */
export type SequenceNumberSet = { upTo: number; ahead: number[] };

export function createSequenceSet(upTo = 0): SequenceNumberSet {
  return { upTo, ahead: [] };
}

export function hasSequenceNumber({ upTo, ahead }: Readonly<SequenceNumberSet>, sequence: number): boolean {
  return sequence <= upTo || ahead.includes(sequence);
}

/** Adds a sequence number to the set. Returns false if it was already present. */
export function addSequenceNumber(received: SequenceNumberSet, sequence: number): boolean {
  if (hasSequenceNumber(received, sequence)) return false;
  const at = received.ahead.findIndex((other) => other > sequence);
  received.ahead.splice(at < 0 ? received.ahead.length : at, 0, sequence);
  compact(received);
  return true;
}

/** Adds all sequence numbers up to `upTo` to the set. */
export function addSequenceNumbersUpTo(received: SequenceNumberSet, upTo: number): void {
  if (upTo <= received.upTo) return;
  received.upTo = upTo;
  received.ahead = received.ahead.filter((sequence) => sequence > upTo);
  compact(received);
}

/** Returns the size of the set. */
export function getSequenceSetSize({ upTo, ahead }: Readonly<SequenceNumberSet>): number {
  return upTo + ahead.length;
}

/**
 * Returns the sequence numbers up to `last` that are missing from the set, lowest first. Returns at most
 * `max` of them.
 */
export function findMissingSequenceNumbers(
  { upTo, ahead }: Readonly<SequenceNumberSet>,
  last: number,
  max: number,
): number[] {
  const there = new Set(ahead);
  const found: number[] = [];
  for (let sequence = upTo + 1; sequence <= last && found.length < max; sequence++) {
    if (!there.has(sequence)) found.push(sequence);
  }
  return found;
}

function compact(received: SequenceNumberSet): void {
  let run = 0;
  while (received.ahead[run] === received.upTo + run + 1) run += 1;
  received.upTo += run;
  received.ahead.splice(0, run);
}
