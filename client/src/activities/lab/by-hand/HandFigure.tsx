import { FigureView } from '../../../figure/FigureView.js';
import type { Figure } from '../../../figure/figure.js';
import { byHandText } from './text.js';
import './by-hand.css';

const preferredSize = { width: 366, height: 320 };

export function HandFigure({ figure }: { readonly figure: Figure }) {
  return (
    <div class="hand-figure">
      <FigureView getFigure={() => figure} label={byHandText.value.figure} preferredSize={preferredSize} />
    </div>
  );
}
