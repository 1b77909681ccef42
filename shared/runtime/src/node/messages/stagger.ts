import type { Effect, NodeId } from '@quorate/protocols/core';
import type { RunServices } from '../run-services.js';

/**
 * Returns the delay, in cluster ms, of each effect of one step that sends a copy of this node's own broadcast. In slow
 * motion the copies leave one by one, so that a person can crash the sender between two of them. Returns null if
 * nothing is delayed.
 */
export function staggerCopies(
  run: RunServices,
  effects: readonly Effect<unknown>[],
): ReadonlyMap<Effect<unknown>, number> | null {
  const { node, spec } = run;
  const totalMs = run.transitMs(spec.protocol.staggerMs?.(spec.options) ?? 0);
  // A single step can deliver only a message that has been sent.
  if (totalMs === 0 || node.clock.paused) return null;
  const copies = effects
    .filter((effect) => effect.type === 'send')
    .filter(({ message }) =>
      spec.protocol.broadcastsIn?.(message, node.self).some(({ origin }) => origin === node.self),
    );
  if (copies.length < 2) return null;
  // Spares come last. One that runs in the sender's tab crashes with it, and could not relay its copy.
  const spares = node.options.membershipOf?.(spec.run)?.spares ?? [];
  const rank = (receiver: NodeId): number => Number(spares.some((spare) => spare.node === receiver));
  const receivers = [...new Set(copies.map(({ to }) => to))].sort((a, b) => rank(a) - rank(b));
  const intervalMs = totalMs / Math.max(1, receivers.length - 1);
  return new Map(copies.map((copy) => [copy, receivers.indexOf(copy.to) * intervalMs]));
}
