import { useLayoutEffect, useRef } from 'preact/hooks';
import { getToneColour } from '../../figure/ShapeView.js';
import { clamp, type Interval, interpolate, type MovingShape, type Shape } from '../../figure/shapes.js';
import { reducedMotion } from '../../ui/hooks/media-queries.js';
import { useViewStore } from '../stores/index.js';
import './picture.css';

/** The displayed cluster time, and how fast it advances. `speed` is 0 in a still picture. */
type Clock = { readonly nowMs: number; readonly speed: number };
type ShapeProps<Kind> = {
  readonly shape: MovingShape & { readonly kind: Kind };
  readonly scale: number;
  readonly clock: Clock;
};

/** Real time between two positions, in ms. A ring moves several times more slowly than a message. */
const stepsMs = { message: 1_000 / 30, timer: 1_000 / 15 };
/** Above this speed, a message arrives within a few frames, and a timer's ring would only flicker. */
const maxAnimatedSpeed = 1 / 4;
/** Above this speed, the dots of routine traffic would only distract. A heartbeat keeps its arrow. */
const maxFaintSpeed = 1 / 40;
/** Maximum number of faint dots. Each moving element is a compositor layer. */
const maxFaintDots = 40;

/**
 * Shows the messages in flight and the timers' rings. The browser's compositor moves them, so they cost the page no
 * frames and stay smooth while it is busy. `scale` is in CSS pixels per figure unit.
 */
export function Motion({ shapes, scale }: { readonly shapes: readonly Shape[]; readonly scale: number }) {
  const viewStore = useViewStore();
  const { paused, speed } = viewStore.panels.value.clock;
  const isFrozen = paused || viewStore.past.shown.value !== null;
  const clock = { nowMs: viewStore.displayedClusterMs(), speed: isFrozen || reducedMotion.value ? 0 : speed };
  const isShown = (shape: MovingShape): boolean =>
    shape.during.untilMs > clock.nowMs &&
    speed <= (isFaint(shape) ? maxFaintSpeed : maxAnimatedSpeed) &&
    (shape.kind === 'timer' || !reducedMotion.value);
  const all = shapes.filter((shape) => shape.type === 'moving').filter((shape) => isFrozen || isShown(shape));
  const shown = [...all.filter((shape) => !isFaint(shape)), ...all.filter(isFaint).slice(0, maxFaintDots)];
  return (
    <div class="motion">
      {shown.map((shape) =>
        shape.kind === 'timer' ? (
          <Ring key={shape.key} {...{ shape, scale, clock }} />
        ) : (
          <Dot key={shape.key} {...{ shape, scale, clock }} />
        ),
      )}
    </div>
  );
}

function isFaint(shape: MovingShape): boolean {
  return shape.kind === 'message' && shape.isFaint;
}

function Dot({ shape: { from, to, tone, during, isFaint }, scale, clock }: ShapeProps<'message'>) {
  const ref = useTransform(during, clock, stepsMs.message, (fraction) => {
    const { x, y } = interpolate(from, to, fraction);
    return `translate(${x * scale}px, ${y * scale}px)`;
  });
  const style = { color: getToneColour(tone), '--size': `${(isFaint ? 2.5 : 5) * scale}px` };
  return <div ref={ref} class="motion-dot" style={style} />;
}

/** A ring is two semicircles, each of which turns out of its half. The compositor cannot shorten an arc. */
function Ring({ shape: { centre, radius, during }, scale, clock }: ShapeProps<'timer'>) {
  const halfMs = (during.fromMs + during.untilMs) / 2;
  const turn = (fraction: number): string => `rotate(${-180 * fraction}deg)`;
  const left = useTransform({ ...during, untilMs: halfMs }, clock, stepsMs.timer, turn);
  const right = useTransform({ ...during, fromMs: halfMs }, clock, stepsMs.timer, turn);
  const style = {
    left: `${centre.x * scale}px`,
    top: `${centre.y * scale}px`,
    '--size': `${Math.round((radius + 1) * scale)}px`,
    '--stroke': `${2.5 * scale}px`,
  };
  return (
    <div class="motion-ring" style={style}>
      <div>
        <div ref={left} />
      </div>
      <div>
        <div ref={right} />
      </div>
    </div>
  );
}

/**
 * Returns a ref whose element moves from `getTransform(0)` to `getTransform(1)` during an interval of cluster time,
 * and then disappears. Steps fall on multiples of `stepMs`, so that all elements move in the same frames.
 */
function useTransform(
  { fromMs, untilMs }: Interval,
  { nowMs, speed }: Clock,
  stepMs: number,
  getTransform: (fraction: number) => string,
) {
  const ref = useRef<HTMLDivElement>(null);
  const transform = [getTransform(0), getTransform(1)];
  const still =
    speed > 0 ? 'scale(0)' : getTransform(clamp((nowMs - fromMs) / (untilMs - fromMs || 1), 0, 1));
  useLayoutEffect(() => {
    if (ref.current === null) return undefined;
    ref.current.style.transform = still;
    const steps = Math.round((untilMs - fromMs) / speed / stepMs);
    // The interval comes from another tab's trace.
    if (!Number.isSafeInteger(steps) || steps < 1) return undefined;
    const animation = ref.current.animate(
      { transform },
      { duration: steps * stepMs, easing: `steps(${steps})`, fill: 'backwards' },
    );
    animation.startTime = Math.round((performance.now() + (fromMs - nowMs) / speed) / stepMs) * stepMs;
    return () => animation.cancel();
  }, [...transform, still, speed, Math.round(fromMs), Math.round(untilMs)]);
  return ref;
}
