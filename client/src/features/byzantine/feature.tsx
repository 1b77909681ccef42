import { toleratesByzantine } from '../../cluster/cluster.js';
import type { Feature } from '../../screens/feature.js';
import { ByzantineControls, canMakeAnyNodeByzantine } from './ByzantineControls.js';
import { EvidenceBanner, EvidenceList } from './Evidence.js';
import { SecretRoleButton } from './SecretRoleButton.js';

/** Lets users make nodes Byzantine, and shows the evidence against nodes that have equivocated. */
export const byzantine: Feature = {
  slots: {
    dialog: (_, { name }) => name === 'evidence' && <EvidenceList />,
    aboveInvariants: () => <EvidenceBanner />,
    aboveOwnState: ({ cluster }) => toleratesByzantine(cluster) && <SecretRoleButton />,
    nodeFaults: ({ cluster, room }, { member, isOwn }) => {
      const isByzantine = cluster.byzantineNodes.value.some(({ node }) => node === member.id);
      // One Byzantine student could ruin a lesson on a protocol that assumes correct nodes, so there only the
      // host can start Byzantine behaviour.
      const isShown =
        !isOwn || toleratesByzantine(cluster) || canMakeAnyNodeByzantine({ cluster, room }) || isByzantine;
      return isShown && <ByzantineControls key={member.id} member={member} isOwn={isOwn} />;
    },
  },
};
