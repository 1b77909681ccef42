import { affectsLink, anyNodeWildcard, type LinkFault } from '@quorate/runtime/faults';
import type { ActiveFault, Fault } from '../../../api/types.js';

/** The delay that the "Slow" button adds to each message, in ms of cluster time. */
export const presetDelayMs = 120;
export const presetDropRate = 0.3;

export type LinkFaultKind = 'cut' | 'delay' | 'drop';

type ClockInput = Extract<Fault, { readonly kind: 'clock' }>;

/** The clock faults that the UI offers: a lease-breaking, slow or fast rate, or a single jump ahead or back. */
export type ClockFaultPreset = 'crawl' | 'slow' | 'fast' | 'ahead' | 'back';
const clockRates = { slow: 0.5, fast: 2 } as const;
/**
 * The size of an injected clock jump, in real-time ms. It is long enough for the other nodes to elect a new
 * leader while the old leader's clock is behind.
 */
const clockJumpMs = 8_000;

/**
 * Returns the clock fault for a preset. The last argument is the run's speed, which converts a jump from real
 * time to cluster time.
 */
export function createClockFault(preset: ClockFaultPreset, node: string, speed: number): ClockInput {
  if (preset === 'crawl') return createLeaseBreakingClockFault(node, speed);
  if (preset === 'slow' || preset === 'fast') return { kind: 'clock', node, rate: clockRates[preset] };
  return { kind: 'clock', node, clockOffsetMs: (preset === 'ahead' ? 1 : -1) * clockJumpMs * speed };
}

/**
 * Returns a fault that slows a node's clock so much that its lease appears valid for about a minute of real
 * time. That is long enough for the others to elect a leader and change a value, and for the old leader to
 * serve a stale read.
 */
export function createLeaseBreakingClockFault(node: string, speed: number): ClockInput {
  // The lowest rate that still counts as clock drift.
  const slowest = 0.001;
  return { kind: 'clock', node, rate: Math.max(slowest, Math.min(0.1, 0.0004 / speed)) };
}

/**
 * Returns the two faults that affect messages in both directions between `node` and `other`, which may be
 * `'*'` for all other nodes.
 */
export function createBidirectionalFaults(
  kind: LinkFaultKind,
  node: string,
  other: string,
): readonly Fault[] {
  const one = (from: string, to: string): Fault => {
    if (kind === 'delay') return { kind, from, to, ms: presetDelayMs };
    return kind === 'drop' ? { kind, from, to, rate: presetDropRate } : { kind, from, to };
  };
  return [one(node, other), one(other, node)];
}

/** Returns the active faults of this kind between two nodes, in either direction. */
export function findActiveFaultsBetween(
  faults: readonly ActiveFault[],
  kind: LinkFaultKind,
  node: string,
  other: string,
): readonly ActiveFault[] {
  return faults.filter(
    ({ fault }) =>
      fault.kind !== 'clock' &&
      fault.kind === kind &&
      ((fault.from === node && fault.to === other) || (fault.from === other && fault.to === node)),
  );
}

/** Returns the active faults that affect a link in either direction, including those with a wildcard. */
export function listLinkFaults(faults: readonly ActiveFault[], [a, b]: readonly [string, string]) {
  return faults.filter(
    (active): active is ActiveFault & { readonly fault: LinkFault } =>
      affectsLink(active.fault, a, b) || affectsLink(active.fault, b, a),
  );
}

/** Returns faults with the same effect as `fault` on every link between `nodes` except one. */
export function exemptLink(
  fault: LinkFault,
  ends: readonly string[],
  nodes: readonly string[],
): readonly LinkFault[] {
  const { from, to } = fault;
  if ([from, to].some((end) => end !== anyNodeWildcard && !ends.includes(end))) return [fault];
  if (from !== anyNodeWildcard && to !== anyNodeWildcard) return [];
  const end = from === anyNodeWildcard ? 'from' : 'to';
  return nodes.flatMap((node) => exemptLink({ ...fault, [end]: node }, ends, nodes));
}
