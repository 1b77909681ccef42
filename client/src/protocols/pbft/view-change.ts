import type { Observation } from '@quorate/shared/core';

/**
 * Returns true if a PBFT cluster is changing view: it has no primary, or more than f replicas have left the
 * current view.
 */
export function isViewChanging(running: readonly Observation[]): boolean {
  const primaryView = Math.max(
    -1,
    ...running.flatMap(({ role, epoch }) => (role === 'primary' ? epoch : [])),
  );
  const left = running.filter(({ role, epoch }) => role === 'view-change' && epoch > primaryView);
  return left.length > (primaryView === -1 ? 0 : Number(left[0]?.detail['f'] ?? 0));
}
