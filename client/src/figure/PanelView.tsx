import { useMemo } from 'preact/hooks';
import { FigureView } from './FigureView.js';
import type { Panel } from './figure.js';
import { fontSize } from './shapes.js';
import './figure.css';

type Props = {
  readonly panel: Panel;
  /** Replaces the drawing for a screen reader. */
  readonly description: string;
};

/** Shows one still panel among text. It takes the height that the panel needs, or more in a flex column. */
export function PanelView({ panel, description }: Props) {
  const { width, height } = panel.minSize;
  const size = useMemo(() => ({ width, height }), [width, height]);
  return (
    <div
      class="figure-panel"
      role="img"
      aria-label={description}
      style={{ minHeight: `${(height + 2) / fontSize}em` }}
    >
      <FigureView getFigure={() => [panel]} label="" preferredSize={size} />
    </div>
  );
}
