import { useLayoutEffect, useRef } from 'preact/hooks';
import { getToneFill, type SelectHandler } from '../../figure/ShapeView.js';
import {
  clamp,
  fontSize,
  getDirection,
  type Interval,
  interpolate,
  type MovingShape,
  type Shape,
} from '../../figure/shapes.js';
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

/** Real time between two positions, in ms. A timer's bar moves several times more slowly than a message. */
const stepsMs = { message: 1_000 / 30, timer: 1_000 / 15 };
/** Above this speed, a message arrives within a few frames, and a timer's bar would only flicker. */
const maxAnimatedSpeed = 1 / 4;
/** Maximum number of faint dots. Each moving element is a compositor layer. */
const maxFaintDots = 40;
/** How far a message's tail extends behind it, in figure units. */
const tailLength = 16;

type Props = {
  readonly shapes: readonly Shape[];
  /** CSS pixels per figure unit. */
  readonly scale: number;
  readonly onSelect?: SelectHandler | undefined;
};

/**
 * Shows the messages in flight and the timers' bars. The browser's compositor moves them, so they cost the page no
 * frames and stay smooth while it is busy.
 */
export function Motion({ shapes, scale, onSelect }: Props) {
  const viewStore = useViewStore();
  const { paused, speed } = viewStore.panels.value.clock;
  const isFrozen = paused || viewStore.past.shown.value !== null;
  const clock = { nowMs: viewStore.displayedClusterMs(), speed: isFrozen || reducedMotion.value ? 0 : speed };
  const isShown = (shape: MovingShape): boolean =>
    shape.during.untilMs > clock.nowMs &&
    speed <= maxAnimatedSpeed &&
    (shape.kind === 'timer' || !reducedMotion.value);
  const all = shapes.filter((shape) => shape.type === 'moving').filter((shape) => isFrozen || isShown(shape));
  const messages = all.filter((shape) => shape.kind === 'message');
  const dots = [
    ...messages.filter(({ isFaint, label }) => !isFaint && !label),
    ...messages.filter(({ isFaint, label }) => isFaint && !label).slice(0, maxFaintDots),
  ];
  const renderMessage = (shape: (typeof messages)[number]) => (
    <Message key={shape.key} {...{ shape, scale, clock, onSelect }} />
  );
  const style = { '--unit': `${scale}px`, fontSize: `${fontSize * scale}px` };
  // A dot passes behind the cards, whereas a label and a bar must be in front of the lines and the cards.
  return (
    <>
      <div class="motion" style={style}>
        {dots.map(renderMessage)}
      </div>
      <div class="motion in-front" style={style}>
        {all.map((shape) => shape.kind === 'timer' && <Bar key={shape.key} {...{ shape, scale, clock }} />)}
        {messages.filter(({ label }) => label).map(renderMessage)}
      </div>
    </>
  );
}

function Message({ shape, scale, clock, onSelect }: ShapeProps<'message'> & Pick<Props, 'onSelect'>) {
  const { from, to, tone, during, isFaint, label } = shape;
  const ref = useTransform(during, clock, stepsMs.message, (fraction) => {
    const { x, y } = interpolate(from, to, fraction);
    return `translate(${x * scale}px, ${y * scale}px)`;
  });
  const { x, y } = getDirection(from, to);
  const { width = 0, height = 0 } = label?.size ?? {};
  const edge = label ? Math.min(width / 2 / Math.abs(x), height / 2 / Math.abs(y)) : 4;
  const { fill, text } = getToneFill(tone === 'muted' && !isFaint ? 'plain' : tone);
  const style = {
    '--fill': fill,
    color: text,
    '--angle': `${Math.atan2(-y, -x)}rad`,
    '--tail': edge + tailLength,
  };
  const message = label?.message;
  return (
    <div ref={ref} class="motion-message" data-faint={isFaint} style={style} aria-hidden="true">
      {label ? (
        <span
          class="motion-label"
          onPointerDown={({ currentTarget }) =>
            message && onSelect?.({ message }, currentTarget.getBoundingClientRect())
          }
        >
          {label.text}
        </span>
      ) : (
        <span class="motion-dot" />
      )}
    </div>
  );
}

function Bar({ shape: { from, width, during }, scale, clock }: ShapeProps<'timer'>) {
  const ref = useTransform(during, clock, stepsMs.timer, (fraction) => `scaleX(${1 - fraction})`);
  const style = { left: `${from.x * scale}px`, top: `${from.y * scale}px`, width: `${width * scale}px` };
  return <div ref={ref} class="motion-bar" style={style} />;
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
