import type { Member } from '../members.js';
import { reignVar } from '../theme.js';
import { rootFontPx } from './font.js';
import { crownPath } from './icons.js';
import { LieMarks } from './lie-marks.js';

type Props = { readonly member: Member; readonly disc: number };

/**
 * The largest font size for a disc's number, in disc radii. The number uses the normal text size if that
 * fits.
 */
const mostShare = 1.6;

/**
 * Draws the symbols on a node's disc of radius `disc`: its number and the leader's crown, or a mark if the
 * node is down.
 */
export function DiscFace({ member, disc }: Props) {
  const { look, number, tint } = member;
  if (isGone(member)) {
    const arm = disc * 0.28;
    const cross = `M${-arm} ${-arm}L${arm} ${arm}M${arm} ${-arm}L${-arm} ${arm}`;
    return (
      <>
        {member.lie !== null && <LieMarks disc={disc} />}
        <path class="gone" d={look === 'crashed' ? cross : `M${-arm} 0H${arm}`} />
      </>
    );
  }
  return (
    <>
      {member.lie !== null && <LieMarks disc={disc} />}
      <text
        class="reign"
        style={{ fontSize: `${Math.max(disc * 0.72, Math.min(rootFontPx(), disc * mostShare))}px` }}
      >
        {number}
      </text>
      {(look === 'leader' || look === 'stale-leader') && (
        <>
          <circle class="leader-ring" r={disc * 1.19} style={{ '--reign': reignVar(tint) }} />
          <path
            class="crown"
            style={{ '--reign': reignVar(tint) }}
            transform={`translate(0 ${-disc * 1.38}) scale(${disc / 40}) translate(-12 -18)`}
            d={crownPath}
          />
        </>
      )}
    </>
  );
}

export function isGone({ look }: Member): boolean {
  return look === 'crashed' || look === 'left' || look === 'stopped';
}
