import { useStores } from '../stores/index.js';
import { getDisplayedSafetyReport } from './displayed-safety.js';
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
