import { isNodeShownAsRunning } from '../../../model/layout/node-appearance.js';
import { ByzantineNodeMarks } from '../../../ui/byzantine-marks.js';
import { rootFontPx } from '../../../ui/font.js';
import { crownPath } from '../../../ui/icons.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { ClusterMember } from '../../members.js';
import './ring.css';

type Props = { readonly member: ClusterMember; readonly disc: number };

/**
 * The largest font size for the number inside a node's circle, as a multiple of the circle's radius. The
 * number uses the normal text size if that fits.
 */
const maxFontToRadiusRatio = 1.6;

/**
 * Draws a node's number on its circle, with a crown if it is the leader or a mark if it is down. `disc` is
 * the circle's radius.
 */
export function NodeCircleSymbols({ member, disc }: Props) {
  const { look, number, tint } = member;
  if (!isNodeShownAsRunning(look)) {
    const arm = disc * 0.28;
    const cross = `M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`;
    return (
      <>
        {member.byzantineStrategies !== null && <ByzantineNodeMarks disc={disc} />}
        <path class="cross" d={look === 'crashed' ? cross : `M${-arm} 0H${arm}`} />
      </>
    );
  }
  return (
    <>
      {member.byzantineStrategies !== null && <ByzantineNodeMarks disc={disc} />}
      <text
        class="epoch"
        style={{
          '--epoch': getEpochColourCssVar(tint),
          fontSize: `${Math.max(disc * 0.72, Math.min(rootFontPx(), disc * maxFontToRadiusRatio))}px`,
        }}
      >
        {number}
      </text>
      {(look === 'leader' || look === 'stale-leader') && !member.isLeaderless && (
        <>
          <circle class="leader-ring" r={disc * 1.19} style={{ '--epoch': getEpochColourCssVar(tint) }} />
          <path
            class="crown"
            style={{ '--epoch': getEpochColourCssVar(tint) }}
            transform={`translate(0 ${-disc * 1.38}) scale(${disc / 40}) translate(-12 -18)`}
            d={crownPath}
          />
        </>
      )}
    </>
  );
}
