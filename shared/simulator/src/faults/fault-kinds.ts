/** Fault kinds that affect each message or write with some probability. */
export const probabilisticFaultKinds = [
  'loss',
  'delay',
  'duplication',
  'reordering',
  'slow-disk',
  'torn',
] as const;
/** Fault kinds that the nemesis injects at scheduled times. */
export const scheduledFaultKinds = [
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
  'timeouts',
  'stable-periods',
] as const;
/** Fault kinds that remove a node permanently. A protocol tolerates only a limited number of them. */
export const permanentFaultKinds = ['lost-disks', 'left-down'] as const;

export const faultKinds = [
  ...probabilisticFaultKinds,
  ...scheduledFaultKinds,
  ...permanentFaultKinds,
  // Nodes are Byzantine for the whole run.
  'byzantine',
  // A non-voting tab sends malicious commands and frames until the faults end.
  'hostile-clients',
] as const;

export type ProbabilisticFaultKind = (typeof probabilisticFaultKinds)[number];
export type ScheduledFaultKind = (typeof scheduledFaultKinds)[number];
export type PermanentFaultKind = (typeof permanentFaultKinds)[number];
export type FaultKind = (typeof faultKinds)[number];
