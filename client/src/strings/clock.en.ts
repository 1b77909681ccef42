/** English text for clock faults: a clock that runs at the wrong rate, jumps ahead or stops. */
export const clockEn = {
  open: 'Clock speed…',
  choices: 'Clock speed',
  slow: 'Half speed',
  fast: 'Double speed',
  ahead: 'Jump ahead 8 s',
  back: 'Freeze for 8 s',
  isSlow: 'slow clock',
  isFast: 'fast clock',
  of: (name: string) => `${name}’s clock`,
  isAhead: (by: string) => `jumped ahead by ${by}`,
  isBehind: (by: string) => `frozen for ${by}`,
  rate: (rate: number) => (rate < 1 ? `runs ${Math.round(1 / rate)}× too slow` : `runs ${rate}× too fast`),
};

/** English text for the lease panel and the stale read scenario. */
export const leasesEn = {
  button: 'Leases',
  title: 'Leases',
  held: 'holds a lease: serves reads locally',
  granted: 'granted a lease: supports no other leader',
  both: 'leases overlap: reads may be stale',
  drift: 'Slow the leader’s clock',
  driftTitle: 'Slows the leader’s clock, partitions the leader, then changes a value on the majority side',
  /**
   * The store key that the stale read scenario writes to. The next two strings are its old and new values.
   */
  lunch: 'lunch',
  before: 'pizza',
  after: 'bulgogi',
  now: (name: string) => `${name} still serves reads from its lease.`,
};
