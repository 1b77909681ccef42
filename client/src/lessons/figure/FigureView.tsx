import { slowMotionTransitMs } from '@quorate/shared/runtime';
import { useStores } from '../../stores/index.js';
import { useSize } from '../../ui/hooks/useSize.js';
import { drawFigure, type Figure, fitCanvas } from './figure.js';
import { ShapeView } from './ShapeView.js';
import { fontSize } from './shapes.js';
import './figure.css';

/** Maximum size of a figure's text, in rem. A larger figure spreads out instead. */
const maxFontSizeRem = 1.2;

/** Shows a figure at the size of its container, which the figure never changes. */
export function FigureView({ figure, label }: { readonly figure: Figure | null; readonly label: string }) {
  const { cluster, selection } = useStores();
  const { ref, size } = useSize<HTMLElement>();
  const { speed, paused } = cluster.status.value;
  const remPx = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const canvas = fitCanvas(size, (maxFontSizeRem * remPx) / fontSize);
  const style = {
    '--transit': `${slowMotionTransitMs / speed}ms`,
    '--play-state': paused ? 'paused' : 'running',
  };
  return (
    <figure class="figure" ref={ref} style={style}>
      {figure !== null && size.width > 0 && size.height > 0 && (
        <svg
          viewBox={`0 0 ${canvas.width} ${canvas.height}`}
          font-size={fontSize}
          aria-label={label}
        >
          {drawFigure(figure, canvas).map((shape, i) => (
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
