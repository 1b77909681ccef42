import { useState } from 'preact/hooks';
import { getProtocolKind } from '../../cluster/cluster.js';
import { customText } from '../../protocols/custom/text.js';
import { useStores } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { isViolationAnnounced } from '../cluster/safety/displayed-safety.js';
import { safetyText } from '../cluster/safety/text.js';
import { myNodeText } from './text.js';
import './my-node.css';

/** Reports that agreement is violated, until the user dismisses it. */
export function ViolationBanner() {
  const stores = useStores();
  const [isDismissed, setDismissed] = useState(false);
  if (isDismissed || !isViolationAnnounced(stores)) return null;
  const text = safetyText.value;
  const isCustom = getProtocolKind(stores.cluster) === 'custom';
  return (
    <section class="panel own-violation" role="alert">
      <h2>{isCustom ? customText.value.conflictTitle : text.violation.title}</h2>
      <Button onClick={() => setDismissed(true)}>{text.dismiss}</Button>
      <p>{isCustom ? customText.value.conflict : myNodeText.value.diverged}</p>
    </section>
  );
}
