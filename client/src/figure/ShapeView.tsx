import { getEpochColourCssVar } from '../ui/theme.js';
import type { InspectorSubject, Shape, Tone } from './shapes.js';
import './figure.css';

const colourTokens = { plain: 'text', muted: 'muted', fault: 'fault', good: 'good', inverse: 'on-epoch' };

/** Handles a click on a node or a message. `anchor` is its position in the window. */
export type SelectHandler = (subject: InspectorSubject, anchor: DOMRect) => void;

type Props = { readonly shape: Shape; readonly onSelect?: SelectHandler | undefined };

/** Renders one shape as an SVG element. */
export function ShapeView({ shape, onSelect }: Props) {
  switch (shape.type) {
    case 'path':
      return (
        <path
          class="figure-path"
          data-paint={shape.paint}
          d={shape.d}
          style={{ color: getColour(shape.tone) }}
        />
      );
    case 'text':
      return (
        <text
          class={`figure-text ${shape.tone === 'inverse' || shape.isStruck ? '' : 'haloed'}`}
          x={shape.x}
          y={shape.y}
          text-anchor={shape.align ?? 'middle'}
          font-weight={shape.isBold ? 600 : 400}
          text-decoration={shape.isStruck ? 'line-through' : undefined}
          style={{ color: getColour(shape.tone) }}
        >
          {shape.text}
        </text>
      );
    case 'marker': {
      const { from, to, tone } = shape;
      const style = { color: getColour(tone), '--travel': `${to.x - from.x}px ${to.y - from.y}px` };
      return <circle class="figure-marker" cx={from.x} cy={from.y} r={5} style={style} />;
    }
    case 'moving':
      return null;
    case 'target':
      if (onSelect === undefined) return null;
      return (
        <foreignObject {...shape.box} class="figure-target">
          <button
            type="button"
            aria-label={shape.label}
            onClick={({ currentTarget }) => onSelect(shape.subject, currentTarget.getBoundingClientRect())}
          />
        </foreignObject>
      );
  }
}

function getColour(tone: Tone | 'inverse' = 'plain'): string {
  return typeof tone === 'number' ? getEpochColourCssVar(tone) : `var(--${colourTokens[tone]})`;
}
