import {
  describeAccusedNodes,
  getAccusedNodesAtDisplayedTime,
} from '../../screens/cluster/safety/accused-nodes.js';
import { useCluster, useNavigation, useRoster, useViewStore } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { evidenceText } from './text.js';
import './evidence.css';

/**
 * A banner that announces that a node has equivocated. It hides the node's name at first, so that the class
 * can work out which node it was.
 */
export function EvidenceBanner() {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const roster = useRoster();
  const navigation = useNavigation();
  const stores = { cluster, viewStore, roster };
  const text = evidenceText.value;
  if (getAccusedNodesAtDisplayedTime(stores).nodes.length === 0) return null;
  const { description, isRevealed } = describeAccusedNodes(stores);
  return (
    <section class="panel evidence" aria-label={text.title}>
      <h2>{text.title}</h2>
      <p role="status">
        <span aria-hidden="true">✗</span> {description}
      </p>
      <Button
        kind="quiet"
        onClick={() => {
          navigation.overlay.value = 'evidence';
        }}
      >
        {isRevealed ? text.show : text.showWho}
      </Button>
    </section>
  );
}
