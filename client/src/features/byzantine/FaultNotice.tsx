import type { NodeId } from '@quorate/shared/core';
import { useEffect, useState } from 'preact/hooks';
import { isNodeUp } from '../../api/availability.js';
import { getRunId } from '../../cluster/cluster.js';
import { useStores } from '../../stores/index.js';
import { useSustainedCondition } from '../../ui/hooks/useSustained.js';
import { EvidenceBanner } from './Evidence.js';
import { byzantineText } from './text.js';
import { addVotes, findVoteAnomaly, type Vote } from './vote-anomaly.js';
import './byzantine.css';

/** Real time for which a vote may be late before the notice appears. */
const graceMs = 1_000;

/** Shows what the user's own node has noticed of a Byzantine replica: absent or conflicting votes, and evidence. */
export function FaultNotice({ self }: { readonly self: NodeId }) {
  const { cluster, roster } = useStores();
  const run = getRunId(cluster);
  const [votes, setVotes] = useState<readonly Vote[]>([]);
  useEffect(() => {
    setVotes([]);
    return cluster.onTrace((events) => {
      const ofRun = events.filter((event) => event.run === run);
      setVotes((earlier) => addVotes(earlier, ofRun, self));
    });
  }, [cluster, run, self]);
  const { voters } = cluster.status.value;
  const peers = cluster.nodes.value.flatMap((tab) =>
    tab.id !== self && voters.includes(tab.id) && isNodeUp(tab) ? tab.id : [],
  );
  const anomaly = findVoteAnomaly(votes, peers);
  const isLasting = useSustainedCondition(anomaly !== null, graceMs);
  const names = anomaly?.nodes.map((node) => roster.nameOf(node)).join(', ') ?? '';
  return (
    <>
      {isLasting && anomaly !== null && (
        <p class="panel fault-notice" role="status">
          {byzantineText.value.votes[anomaly.kind](names, anomaly.sequence)}
        </p>
      )}
      <EvidenceBanner />
    </>
  );
}
