import { useLayoutEffect, useRef } from 'preact/hooks';
import { clamp, interpolate, type MovingShape, type Shape, type Size } from '../../figure/shapes.js';
import { reducedMotion } from '../../ui/motion.js';
import { epochColour, getCurrentPalette, theme } from '../../ui/theme.js';
import { useViewStore } from '../stores/index.js';

type Props = { readonly shapes: readonly Shape[]; readonly size: Size; readonly scale: number };

/** Minimum time between frames while a message moves, for about 30 frames a second. */
const frameIntervalMs = 28;
/** The same while only rings move, which are several times slower. */
const ringIntervalMs = 75;
/** A late frame means that the page is busy. The next one then waits, because the nodes' reports need this thread. */
const backoffFactor = 4;
const maxFrameIntervalMs = 1_000;
/** Above this speed, a message arrives within a few frames, and a timer's ring would only flicker. */
const maxAnimatedSpeed = 1 / 4;
/** Above this speed, the dots of routine traffic would only distract. A heartbeat keeps its arrow. */
const maxFaintSpeed = 1 / 20;

/** Paints the messages in flight and the timers' rings. It requests frames only while one of them moves. */
export function Motion({ shapes, size, scale }: Props) {
  const viewStore = useViewStore();
  const ref = useRef<HTMLCanvasElement>(null);
  const last = useRef({ nextMs: 0, isBlank: true });
  const { paused, speed } = viewStore.panels.value.clock;
  const isFrozen = paused || viewStore.past.shown.value !== null;
  const isAnimated = !isFrozen && !reducedMotion.value;
  const moving = shapes
    .filter((shape) => shape.type === 'moving')
    .filter(
      (shape) =>
        isFrozen || speed <= (shape.kind === 'message' && shape.isFaint ? maxFaintSpeed : maxAnimatedSpeed),
    );
  const density = Math.min(2, devicePixelRatio);
  useLayoutEffect(() => {
    const context = ref.current?.getContext('2d');
    if (!context) return undefined;
    let [timer, frame] = [0, 0];
    const paint = (lateMs = 0): void => {
      const nowMs = viewStore.displayedClusterMs();
      const active = moving.filter(({ during }) => isFrozen || during.untilMs > nowMs);
      if (active.length === 0 && last.current.isBlank) return;
      const intervalMs = active.some(({ kind }) => kind === 'message') ? frameIntervalMs : ringIntervalMs;
      const waitMs = clamp(backoffFactor * (lateMs - frameIntervalMs), intervalMs, maxFrameIntervalMs);
      last.current = { nextMs: performance.now() + waitMs, isBlank: active.length === 0 };
      context.setTransform(density * scale, 0, 0, density * scale, 0, 0);
      context.clearRect(0, 0, size.width, size.height);
      for (const shape of active) paintShape(context, shape, nowMs, isAnimated || isFrozen);
      if (isAnimated) schedule();
    };
    const schedule = (): void => {
      const dueMs = Math.max(last.current.nextMs, performance.now());
      timer = window.setTimeout(() => {
        frame = requestAnimationFrame(() => paint(performance.now() - dueMs));
      }, dueMs - performance.now());
    };
    if (isAnimated) schedule();
    else paint();
    return () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
  }, [
    JSON.stringify(moving),
    isAnimated || viewStore.displayedClusterMs(),
    size,
    scale,
    theme.value,
    viewStore,
  ]);
  return (
    <canvas ref={ref} width={Math.round(size.width * density)} height={Math.round(size.height * density)} />
  );
}

function paintShape(
  context: CanvasRenderingContext2D,
  shape: MovingShape,
  nowMs: number,
  showsMessages: boolean,
): void {
  const colours = getCurrentPalette();
  const { fromMs, untilMs } = shape.during;
  const elapsed = clamp((nowMs - fromMs) / (untilMs - fromMs || 1), 0, 1);
  context.beginPath();
  if (shape.kind === 'timer') {
    context.arc(shape.centre.x, shape.centre.y, shape.radius, -Math.PI / 2, Math.PI * (1.5 - 2 * elapsed));
    context.lineWidth = 2.5;
    context.strokeStyle = colours.muted;
    context.stroke();
  } else if (showsMessages) {
    const { tone, isFaint } = shape;
    const { x, y } = interpolate(shape.from, shape.to, elapsed);
    context.arc(x, y, isFaint ? 2.5 : 5, 0, 2 * Math.PI);
    context.fillStyle =
      typeof tone === 'number' ? epochColour(colours, tone) : colours[tone === 'fault' ? 'fault' : 'faint'];
    context.fill();
  }
}
