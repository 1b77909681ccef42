import { computed } from '@preact/signals';
import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { useMemo, useRef } from 'preact/hooks';
import type { ClusterStatus } from '../api/types.js';
import { useStores } from '../stores/index.js';
import { useSize } from '../ui/hooks/useSize.js';
import { drawFigure, type Figure, fitCanvas } from './figure.js';
import { ShapeView } from './ShapeView.js';
import { fontSize, type Shape } from './shapes.js';
import { figureText } from './text.js';
import './figure.css';

/** Maximum size of a figure's text, in rem. A larger figure spreads out instead. */
const maxFontSizeRem = 1.2;

type Props = {
  /** Returns the figure. It may throw, because the trace comes from other tabs. */
  readonly getFigure: () => Figure | null;
  readonly label: string;
  readonly canInspect: boolean;
};

/** Shows a figure at the size of its container, which the figure never changes. */
export function FigureView({ getFigure, label, canInspect }: Props) {
  const { cluster, selection } = useStores();
  const { ref, size } = useSize<HTMLElement>();
  const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const canvas = fitCanvas(size, (maxFontSizeRem * remPx) / fontSize);
  // As a signal, the style follows each pause without redrawing the figure.
  const style = useMemo(() => computed(() => formatPlaybackStyle(cluster.status.value)), [cluster]);
  const shapes = useShapes(() => {
    const figure = size.width > 0 && size.height > 0 ? getFigure() : null;
    return figure === null
      ? []
      : drawFigure(figure, canvas).filter(({ type }) => canInspect || type !== 'target');
  });
  return (
    <figure class="figure" ref={ref} style={style}>
      {shapes === null && <p class="muted">{figureText.value.failed}</p>}
      {shapes !== null && shapes.length > 0 && (
        <svg viewBox={`0 0 ${canvas.width} ${canvas.height}`} font-size={fontSize} aria-label={label}>
          {shapes.map((shape, i) => (
            <ShapeView
              key={shape.type === 'marker' ? shape.key : i}
              shape={shape}
              onInspect={(subject) => selection.inspect(subject)}
            />
          ))}
        </svg>
      )}
    </figure>
  );
}

function formatPlaybackStyle({ speed, paused }: ClusterStatus): string {
  return `--transit: ${slowMotionTransitMs / speed}ms; --play-state: ${paused ? 'paused' : 'running'}`;
}

/** Returns the result of `draw`, or null if it throws. Only the first failure is logged. */
function useShapes(draw: () => readonly Shape[]): readonly Shape[] | null {
  const hasFailed = useRef(false);
  try {
    return draw();
  } catch (error) {
    if (!hasFailed.current) console.warn('The figure could not be drawn:', error);
    hasFailed.current = true;
    return null;
  }
}
