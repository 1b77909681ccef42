/** A node's clock, and what is wrong with it, in English. */
export const clockEn = {
  open: 'Its clock…',
  choices: 'Its clock',
  slow: 'Half as fast',
  fast: 'Twice as fast',
  ahead: 'Set ahead 8 s',
  back: 'Stop for 8 s',
  isSlow: 'slow clock',
  isFast: 'fast clock',
  of: (name: string) => `Clock of ${name}`,
  isAhead: (by: string) => `set ahead by ${by}`,
  isBehind: (by: string) => `has stood still for ${by}`,
  rate: (rate: number) =>
    rate < 1 ? `goes ${Math.round(1 / rate)} times too slow` : `goes ${rate} times too fast`,
};

/** Who believes in a lease, in English. */
export const leasesEn = {
  title: 'Leases',
  held: 'may answer reads alone, as it thinks',
  granted: 'helps nobody else to lead',
  both: 'two at once: reads may be old',
  drift: 'Slow the leader’s clock',
  driftTitle: 'Slows the leader’s clock and partitions it, and then changes a value on the majority side',
  /** What is written in that story, and under which path. */
  lunch: 'lunch',
  before: 'pizza',
  after: 'bulgogi',
  now: (name: string) => `${name} still answers reads alone.`,
};
