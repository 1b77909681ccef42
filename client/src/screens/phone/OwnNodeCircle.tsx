import { layOutRing } from '../../model/layout/geometry.js';
import { useCluster } from '../../stores/index.js';
import { reducedMotion } from '../../ui/motion.js';
import { getCurrentPalette } from '../../ui/theme.js';
import { RingDiagram } from '../cluster/diagram/RingDiagram.js';
import { Canvas } from '../draw/Canvas.js';
import { paintRingAnimations } from '../draw/message-markers.js';
import type { ClusterMember } from '../members.js';
import { getRunProtocol } from '../run-protocol.js';
import './my-node.css';

const size = { width: 124, height: 140 };

/** Draws the user's own node as it appears in the cluster view. */
export function OwnNodeCircle(props: { readonly member: ClusterMember }) {
  const cluster = useCluster();
  const { member } = props;
  const place = { x: size.width / 2, y: 82 };
  const ring = {
    ...layOutRing(1, size.width, size.height, 14),
    disc: 42,
    places: [{ ...place, label: 'below' as const, labelWidth: size.width }],
  };
  return (
    <div class="my-disc diagram" inert>
      <RingDiagram members={[{ ...member, name: '', isSelf: false }]} ring={ring} />
      <Canvas
        class="over"
        size={size}
        paint={(context, frame) =>
          paintRingAnimations(context, frame, {
            ring,
            places: new Map([[member.id, place]]),
            colours: getCurrentPalette(),
            style: getRunProtocol(cluster).diagram,
            isReducedMotion: reducedMotion.value,
            lostText: () => '',
            fontPx: 14,
          })
        }
      />
    </div>
  );
}
