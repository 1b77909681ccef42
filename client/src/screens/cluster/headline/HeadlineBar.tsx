import { isRunActive } from '../../../cluster/cluster.js';
import { useStores } from '../../../stores/index.js';
import { useIsNarrow } from '../../../ui/hooks/useIsNarrow.js';
import { ActionButton } from '../../actions/action.js';
import { goToNow, isShowingNow, replaySlowly, stepBack } from '../../actions/run-actions.js';
import { Slot } from '../../feature.js';
import { formatSpeed } from '../../frame/SpeedSlider.js';
import { getRunProtocolText } from '../../run-protocol.js';
import { Headline } from './Headline.js';
import { Timeline } from './Timeline.js';
import './headline-bar.css';

/**
 * Shows the headline, a large sentence about the current state of the run, with its explanation and the
 * timeline below.
 */
export function HeadlineBar({ hasTimeline = true }: { readonly hasTimeline?: boolean }) {
  const stores = useStores();
  return (
    <div class="headline-bar">
      <Headline />
      {!stores.navigation.isProjector && (
        <Slot name="headlineControls">
          <TimeControls />
        </Slot>
      )}
      {hasTimeline && <Timeline />}
      {hasTimeline && <Slot name="belowTimeline" />}
    </div>
  );
}

/**
 * The buttons that step back, return to the present and replay. The replay button is always shown, and comes
 * last so that it stays in place when the others appear.
 */
function TimeControls() {
  const stores = useStores();
  const isNarrow = useIsNarrow();
  return (
    <div class="buttons time-controls">
      {isShowingNow(stores) ? (
        isNarrow && <ProtocolAndSpeed />
      ) : (
        <>
          <ActionButton action={stepBack} />
          <ActionButton action={goToNow} />
        </>
      )}
      <ActionButton action={replaySlowly} />
    </div>
  );
}

/** Names the running protocol and its speed, for which a phone's top bar has no space. */
function ProtocolAndSpeed() {
  const { cluster } = useStores();
  if (!isRunActive(cluster)) return null;
  return (
    <p class="protocol-and-speed">
      <strong>{getRunProtocolText(cluster).name}</strong> · {formatSpeed(cluster.status.value.speed)}
    </p>
  );
}
