import { getLog, type Situation } from '@quorate/runtime/situation';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { FigureView, maxFontSizeRem } from '../../figure/FigureView.js';
import { clamp, fontSize } from '../../figure/shapes.js';
import { rootFontPx, smallFontPx } from '../../ui/font.js';
import { useSize } from '../../ui/hooks/observers.js';
import { findSituationRules } from '../rules/describe-rules.js';
import { RulesNotice } from '../rules/RulesNotice.js';
import { type AnnotatedSituation, drawSituation } from './situation-logs.js';
import './situation-picture.css';

/** The width, in figure units, beyond which the picture is magnified. It does not depend on what is typed. */
const preferredWidth = 640;

type Props = AnnotatedSituation & {
  /** Replaces `maxFontSizeRem` for a picture that has a page to itself. */
  readonly maxTextRem?: number;
};

/**
 * Draws a situation's logs as the cluster screen does, without a run. It takes its container's width and the height that
 * it needs. Logs that do not fit scroll sideways, behind the names, to the entry that has changed last.
 */
export function SituationPicture({ maxTextRem = maxFontSizeRem, ...annotated }: Props) {
  const { ref, size } = useSize<HTMLDivElement>();
  const scale = useMemo(
    () => (size.width === 0 ? 0 : chooseScale(size.width, maxTextRem)),
    [size.width, maxTextRem],
  );
  const { panel, description } = drawSituation(annotated);
  const visibleWidth = scale === 0 ? preferredWidth : size.width / scale;
  const canvas = panel.measureWhole(visibleWidth);
  const scrolls = canvas.width > visibleWidth;
  const { situation } = annotated;
  const previous = useRef(situation);
  useLayoutEffect(() => {
    const position = locateChange(previous.current, situation);
    previous.current = situation;
    if (!scrolls || position === null) return;
    const x = panel.nameWidth + position * (canvas.width - panel.nameWidth);
    ref.current?.scrollTo({ left: (x - 0.75 * visibleWidth) * scale });
  }, [situation]);
  const height = scale === 0 ? `${canvas.height / fontSize}em` : `${canvas.height * scale}px`;
  return (
    <>
      <RulesNotice rules={findSituationRules(situation)} />
      <div
        ref={ref}
        class="situation-picture"
        role="img"
        aria-label={description}
        tabIndex={scrolls ? 0 : undefined}
      >
        <div style={{ width: `${(100 * canvas.width) / visibleWidth}%`, height }}>
          {scale > 0 && (
            <FigureView
              getFigure={() => [panel]}
              label=""
              fixedCanvas={canvas}
              pinnedWidth={scrolls ? panel.nameWidth : undefined}
            />
          )}
        </div>
      </div>
    </>
  );
}

/** Returns the CSS pixels per figure unit in a container of this width. */
function chooseScale(width: number, maxTextRem: number): number {
  return clamp(width / preferredWidth, smallFontPx() / fontSize, (maxTextRem * rootFontPx()) / fontSize);
}

/** Returns the first place at which a log has changed, as a fraction of the longest log, or null if none has. */
function locateChange(before: Situation, after: Situation): number | null {
  const logs = after.nodes.map(({ state }) => getLog(state));
  const length = Math.max(...logs.map((log) => log.length));
  const oldLogs = logs.map((_, line) => getLog(before.nodes[line]?.state ?? null));
  for (let i = 0; i <= length; i++)
    if (logs.some((log, line) => log[i] !== oldLogs[line]?.[i])) return i / Math.max(1, length);
  return null;
}
