import { toleratesByzantine } from '../../cluster/cluster.js';
import type { Feature } from '../../screens/feature.js';
import { ByzantineControls, canMakeOwnNodeByzantine } from './ByzantineControls.js';
import { EvidenceBanner, EvidenceList } from './Evidence.js';
import { OwnByzantineControls } from './OwnByzantineControls.js';

/** Lets users make nodes Byzantine, and shows the evidence against nodes that have equivocated. */
export const byzantine: Feature = {
  slots: {
    dialog: (_, { name }) => name === 'evidence' && <EvidenceList />,
    aboveInvariants: () => <EvidenceBanner />,
    nodeFaults: (_, { member }) => <ByzantineControls key={member.id} member={member} />,
    // One Byzantine student could ruin a lesson on a protocol that assumes correct nodes, so a phone offers
    // this only if the protocol tolerates it.
    ownFault: (stores, { member }) =>
      toleratesByzantine(stores.cluster) &&
      canMakeOwnNodeByzantine(stores) && <OwnByzantineControls member={member} />,
  },
};
