import { useEffect, useRef } from 'preact/hooks';
import { useViewStore } from '../../stores/index.js';
import type { RenderFrame } from '../../stores/view-store.js';
import type { Size } from '../../ui/hooks/useSize.js';

type Props = {
  readonly size: Size;
  readonly class: string;
  /** Draws one frame onto the cleared canvas, in CSS pixels. */
  readonly paint: (context: CanvasRenderingContext2D, frame: RenderFrame) => void;
};

/**
 * A canvas that is repainted on every animation frame. Screen readers get the same information from tables
 * and lists.
 */
export function Canvas(props: Props) {
  const viewStore = useViewStore();
  const ref = useRef<HTMLCanvasElement>(null);
  const paint = useRef(props.paint);
  paint.current = props.paint;
  const { width, height } = props.size;
  useEffect(() => viewStore.requestRedraw());
  useEffect(() => {
    const canvas = ref.current;
    const context = canvas?.getContext('2d') ?? null;
    if (canvas === null || context === null || width === 0) return undefined;
    const scale = Math.min(2, devicePixelRatio);
    canvas.width = Math.round(width * scale);
    canvas.height = Math.round(height * scale);
    return viewStore.onFrame((frame) => {
      context.setTransform(scale, 0, 0, scale, 0, 0);
      context.clearRect(0, 0, width, height);
      paint.current(context, frame);
    });
  }, [viewStore, width, height]);
  return <canvas ref={ref} class={props.class} />;
}
