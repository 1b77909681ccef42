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
  now: (name: string) => `${name} still serves reads from its lease.`,
};
