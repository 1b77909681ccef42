import { useContext, useMemo } from 'preact/hooks';
import { FigureView, maxFontSizeRem } from '../../figure/FigureView.js';
import { measureOptionalHeight } from '../../figure/parts/cluster-logs.js';
import { logRowHeight } from '../../figure/parts/logs.js';
import { fontSize } from '../../figure/shapes.js';
import { pictureText } from '../text.js';
import { ReplacedPicture } from './still-picture.js';
import { type Picture, useSharedPicture } from './use-picture.js';
import './logs-picture.css';

/** The width, in figure units, beyond which the logs and the sequence diagram are magnified. */
export const sideFigureWidth = 470;
/** Number of rows that stay in view where space is short. The half row shows that the others can be scrolled. */
const minVisibleRows = 5.5;

/** Returns the CSS height of a figure whose container's width decides how much it is magnified. */
export function formatSideHeight(height: number): string {
  const em = height / fontSize;
  return `clamp(${em}em, ${(100 * height) / sideFigureWidth}cqw, ${em * maxFontSizeRem}rem)`;
}

/** Draws the nodes' logs. */
export function LogsPicture() {
  const live = useSharedPicture();
  const picture = useContext(ReplacedPicture) ?? live;
  const panel = picture.drawLogs();
  const rowCount = picture.rows.length;
  const height = panel.minSize.height + 1;
  const roomyHeight = height + measureOptionalHeight(rowCount);
  const preferredSize = useMemo(() => ({ width: sideFigureWidth, height: roomyHeight }), [roomyHeight]);
  const label = pictureText.value.logs;
  // Most updates of the state only restart timers, and must not draw the logs again.
  const figure = useMemo(
    () => <FigureView getFigure={() => [panel]} label={label} preferredSize={preferredSize} />,
    [panel.getContentKey?.() ?? panel, label, preferredSize],
  );
  const mayScroll = rowCount > minVisibleRows;
  const style = {
    '--all-rows': `${height / fontSize}em`,
    '--visible-rows': `${(height - Math.max(0, rowCount - minVisibleRows) * logRowHeight) / fontSize}em`,
    '--roomy-height': formatSideHeight(roomyHeight),
  };
  return (
    <div
      class="logs-picture"
      style={style}
      {...(mayScroll && { role: 'group', tabIndex: 0, 'aria-label': label })}
    >
      <div aria-hidden="true">{figure}</div>
      <ProgressDescription rows={picture.rows} />
    </div>
  );
}

/** Says what the marks of matchIndex and nextIndex show, for a screen reader. */
function ProgressDescription({ rows }: Pick<Picture, 'rows'>) {
  const lines = rows.flatMap(({ name, progress }) =>
    progress === undefined ? [] : `${name}: matchIndex ${progress.match}, nextIndex ${progress.next}`,
  );
  return lines.length === 0 ? null : <p class="visually-hidden">{lines.join('; ')}</p>;
}
