import { useState } from 'preact/hooks';
import { type Stores, useStores } from '../../../stores/index.js';
import { Button } from '../../../ui/Button.js';
import { getRunProtocolText } from '../../run-protocol.js';
import { summarizeViolation } from './describe-violation.js';
import { getAccusedNodesAtDisplayedTime, getDisplayedSafetyReport } from './displayed-safety.js';
import { safetyText } from './text.js';
import './invariants.css';

/** Says in a few words whether the invariants hold. Renders nothing while reports are missing. */
export function InvariantsStatus({ onlyIfViolated = false }: { readonly onlyIfViolated?: boolean }) {
  const stores = useStores();
  const text = safetyText.value;
  const safety = getDisplayedSafetyReport(stores);
  if (safety === null) return null;
  const { invariants, missing } = safety;
  const violated = invariants.filter(({ verdict }) => verdict === 'violated').length;
  const warnings = [
    ...(safety.disabledRules.length > 0 ? [text.unsafeInShort] : []),
    ...(violated > 0 ? [`✗ ${text.violatedInShort(violated)}`] : []),
  ];
  if (warnings.length > 0) return <span class="verdict violated">{warnings.join(' · ')}</span>;
  if (onlyIfViolated || missing > 0 || invariants.some(({ verdict }) => verdict !== 'holds')) return null;
  return <span class="muted">✓ {text.holdInShort(invariants.length)}</span>;
}

/** Reports a violated invariant or evidence of equivocation until the user dismisses it. */
export function ViolationAlert() {
  const stores = useStores();
  const { cluster, navigation, selection } = stores;
  const text = safetyText.value;
  const [dismissed, setDismissed] = useState('');
  const violated =
    getDisplayedSafetyReport(stores)?.invariants.filter(({ verdict }) => verdict === 'violated') ?? [];
  // The alert returns if another invariant is violated, or the same one in another run.
  const key = [cluster.status.value.run, ...violated.map(({ invariant }) => invariant)].join();
  if (key === dismissed || (violated.length === 0 && !hasEvidence(stores))) return null;
  const summaries = violated.map((each) => summarizeViolation(getRunProtocolText(cluster).invariants, each));
  // The invariants panel says the same in full, and needs the space.
  if (navigation.panel.value === 'invariants' && selection.inspected.value === null) return null;
  const showDetails = (): void => {
    selection.inspect(null);
    navigation.showPanel('invariants');
  };
  return (
    <div class={summaries.length > 0 ? 'violation-alert' : 'violation-alert tolerated'} role="status">
      <strong>{summaries.length > 0 ? summaries.join(' ') : text.byzantineDetected}</strong>
      <Button onClick={showDetails}>{text.details}</Button>
      <Button onClick={() => setDismissed(key)}>{text.dismiss}</Button>
    </div>
  );
}

function hasEvidence(stores: Stores): boolean {
  return getAccusedNodesAtDisplayedTime(stores).nodes.length > 0;
}
