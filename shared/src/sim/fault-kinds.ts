/** Fault kinds that affect each message or write with some probability. */
export const backgroundKinds = ['loss', 'delay', 'duplication', 'reordering', 'slow-disk', 'torn'] as const;
/** Fault kinds that the nemesis injects at scheduled times. */
export const actionKinds = [
  'partitions',
  'leader-cuts',
  'clogging',
  'crashes',
  'failed-writes',
  'disk-stalls',
  'clock-drift',
  'clock-jumps',
  'pauses',
  'throttling',
  'freezing',
  'sleeping',
  'controls',
  'stable-periods',
] as const;
/** Fault kinds that remove a node permanently and count against the fault budget. */
export const permanentKinds = ['lost-disks', 'left-down'] as const;
/** Fault kinds that make nodes Byzantine for the whole run. */
export const byzantineKinds = ['byzantine'] as const;
/** Fault kinds in which a non-voting tab sends malicious commands and frames until the faults end. */
export const clientKinds = ['hostile-clients'] as const;
export const faultKinds = [
  ...backgroundKinds,
  ...actionKinds,
  ...permanentKinds,
  ...byzantineKinds,
  ...clientKinds,
] as const;

export type BackgroundKind = (typeof backgroundKinds)[number];
export type ActionKind = (typeof actionKinds)[number];
export type PermanentKind = (typeof permanentKinds)[number];
export type FaultKind = (typeof faultKinds)[number];
