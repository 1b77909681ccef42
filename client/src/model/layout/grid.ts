import {
  gapPx,
  labelWidthEm,
  leaderIconHeightRatio,
  maxNodeRadiusEm,
  type NodePlacement,
  nodeOuterRadiusRatio,
  type RingLayout,
} from './geometry.js';

/** The height of a one-line name, in em. */
const nameEm = 1.5;

/**
 * Lays out node discs in rows, as large as possible and with only their names below. Used where a box is too
 * narrow for a ring.
 */
export function layOutGrid(count: number, width: number, height: number, fontPx: number): RingLayout {
  const discIn = (columns: number): number => {
    const rows = Math.ceil(count / columns);
    const tall = (height / rows - nameEm * fontPx - gapPx) / (nodeOuterRadiusRatio + leaderIconHeightRatio);
    return Math.min(maxNodeRadiusEm * fontPx, width / columns / 2 / nodeOuterRadiusRatio, tall);
  };
  const most = Math.max(1, Math.min(count, Math.floor(width / (labelWidthEm * fontPx))));
  const [columns = 1] = Array.from({ length: most }, (_, i) => i + 1).sort((a, b) => discIn(b) - discIn(a));
  const disc = Math.max(1, discIn(columns));
  const rows = Math.ceil(count / columns);
  const labelWidth = width / columns;
  const places = Array.from({ length: count }, (_, i): NodePlacement => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, count - row * columns);
    const left = (width - inRow * labelWidth) / 2;
    return {
      x: left + ((i % columns) + 0.5) * labelWidth,
      y: (row * height) / rows + disc * leaderIconHeightRatio,
      label: 'below',
      labelWidth,
    };
  });
  return { width, height, fontPx, disc, isCrowded: true, places };
}
