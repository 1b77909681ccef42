import { useEffect } from 'preact/hooks';
import { createRecapForLateJoiner } from '../../model/timeline/recap.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { describeEvent } from '../../protocols/common/describe-event.js';
import { useStores, useTimeline } from '../../stores/index.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { describePartition } from '../cluster/headline/describe-partition.js';
import { narrationText } from '../cluster/headline/text.js';
import { useIsPageReplaced } from '../feature.js';
import { getNarratedRun } from '../run-protocol.js';
import './notices.css';

/** Shows a late joiner a one-time recap of the run. It is hidden while a poll is on screen. */
export function LateJoinRecap() {
  const timeline = useTimeline();
  const isPageReplaced = useIsPageReplaced();
  const { lateJoin } = timeline;
  return lateJoin.value !== null && timeline.hasJoinedLate && !isPageReplaced ? (
    <Headlines joinedMs={lateJoin.value.joinedMs} />
  ) : null;
}

function Headlines(props: { readonly joinedMs: number }) {
  const stores = useStores();
  const { cluster, viewStore, timeline } = stores;
  const text = narrationText.value;
  const timelineEvents = createRecapForLateJoiner(viewStore.now.value.narration, props.joinedMs);
  const dismiss = (): void => {
    timeline.lateJoin.value = null;
  };
  useEffect(() => {
    // Any click dismisses the recap, even before it has content.
    document.addEventListener('click', dismiss);
    return () => document.removeEventListener('click', dismiss);
  }, [cluster]);
  if (timelineEvents.length === 0) return null;
  const describe = (event: TimelineEvent): string =>
    event.kind === 'cut'
      ? (describePartition(stores, event.links)?.text ?? text.timeline.connected)
      : describeEvent(getNarratedRun(stores), event);
  return (
    <section class="prompt recap" aria-label={text.recap}>
      <h2>{text.recap}</h2>
      <ol>
        {timelineEvents.map((timelineEvent) => (
          <li key={timelineEvent.kind}>
            <Sentence text={describe(timelineEvent)} />
          </li>
        ))}
      </ol>
      <Button kind="main" onClick={dismiss}>
        {text.gotIt}
      </Button>
    </section>
  );
}
