import { getOwn } from '@quorate/shared/core';
import type { TrackedMessage } from '../view-state/state.js';

/**
 * One protocol phase for a sequence number or an epoch change, starting at its first message. Times are in
 * cluster ms.
 */
export type ProtocolPhase = {
  readonly kind: string;
  /** The sequence number or epoch that the phase belongs to. */
  readonly about: number;
  readonly atMs: number;
  readonly endMs: number;
  /** Alternates between consecutive phases, for shading. */
  readonly isOdd: boolean;
};

/** Maximum number of phases to label. With more, the labels would be illegible, so none is shown. */
const maxPhases = 24;

/** Returns the phases that overlap a range of cluster time, ordered by their start. */
export function findPhasesInRange(
  flights: readonly TrackedMessage[],
  kinds: { readonly [kind: string]: 'sequence' | 'epoch' },
  range: { readonly fromMs: number; readonly toMs: number },
): readonly ProtocolPhase[] {
  const found = new Map<string, Omit<ProtocolPhase, 'isOdd'>>();
  for (const { info, sentMs, endMs } of flights) {
    const of = getOwn(kinds, info.kind);
    if (of === undefined) continue;
    const about = of === 'epoch' ? info.epoch : info.summary['sequence'];
    if (typeof about !== 'number') continue;
    const key = `${info.kind} ${about}`;
    const known = found.get(key);
    const phase = { kind: info.kind, about, atMs: sentMs, endMs: Math.min(endMs ?? sentMs, range.toMs) };
    found.set(
      key,
      known === undefined
        ? phase
        : { ...known, atMs: Math.min(known.atMs, phase.atMs), endMs: Math.max(known.endMs, phase.endMs) },
    );
  }
  const seen = [...found.values()].filter(({ endMs }) => endMs >= range.fromMs);
  if (seen.length > maxPhases) return [];
  return seen.sort((a, b) => a.atMs - b.atMs).map((phase, i) => ({ ...phase, isOdd: i % 2 === 1 }));
}
