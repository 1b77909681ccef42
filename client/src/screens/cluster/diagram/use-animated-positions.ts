import { useEffect, useReducer, useRef } from 'preact/hooks';
import type { NodePlacement } from '../../../model/layout/geometry.js';
import { reducedMotion } from '../../../ui/motion.js';

/** The duration of the animation in ms, long enough to follow each node. */
const animationMs = 700;

/**
 * Animates the nodes from their previous positions to `places` whenever `key` changes. With reduced motion
 * they move at once.
 */
export function useAnimatedPositions(
  places: readonly NodePlacement[],
  key: string,
): readonly NodePlacement[] {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const glide = useRef({ key, from: places, begunMs: -animationMs });
  const drawn = useRef(places);
  const nowMs = performance.now();
  if (glide.current.key !== key) glide.current = { key, from: drawn.current, begunMs: nowMs };
  const { from, begunMs } = glide.current;
  const share = reducedMotion.value ? 1 : Math.min(1, (nowMs - begunMs) / animationMs);
  const isFinished = share === 1 || from.length !== places.length;
  useEffect(() => {
    if (isFinished) return undefined;
    const frame = requestAnimationFrame(() => redraw(undefined));
    return () => cancelAnimationFrame(frame);
  });
  drawn.current = isFinished ? places : places.map((place, i) => between(from[i] ?? place, place, share));
  return drawn.current;
}

function between(from: NodePlacement, to: NodePlacement, share: number): NodePlacement {
  // Smoothstep easing.
  const eased = share * share * (3 - 2 * share);
  return { ...to, x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased };
}
