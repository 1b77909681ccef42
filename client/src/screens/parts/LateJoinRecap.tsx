import { useEffect } from 'preact/hooks';
import { createRecapForLateJoiner } from '../../model/narration/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { describeTimelineEvent } from '../cluster/describe-timeline-event.js';
import { useScreen } from '../screen.js';

/** Shows a late joiner a one-time recap of the run. It is hidden while a poll is on screen. */
export function LateJoinRecap() {
  const screen = useScreen();
  const { lateJoin } = screen;
  return lateJoin.value !== null && screen.hasJoinedLate && !screen.isPollFullScreen ? (
    <Headlines joinedMs={lateJoin.value.joinedMs} />
  ) : null;
}

function Headlines(props: { readonly joinedMs: number }) {
  const screen = useScreen();
  const text = runStrings.value.narration;
  const timelineEvents = createRecapForLateJoiner(screen.store.now.value.narration, props.joinedMs);
  const dismiss = (): void => {
    screen.lateJoin.value = null;
  };
  useEffect(() => {
    // Any click dismisses the recap, even before it has content.
    document.addEventListener('click', dismiss);
    return () => document.removeEventListener('click', dismiss);
  }, [screen]);
  if (timelineEvents.length === 0) return null;
  return (
    <section class="prompt recap" aria-label={text.recap}>
      <h2>{text.recap}</h2>
      <ol>
        {timelineEvents.map((timelineEvent) => (
          <li key={timelineEvent.kind}>
            <Sentence text={describeTimelineEvent(screen, timelineEvent)} />
          </li>
        ))}
      </ol>
      <Button kind="main" onClick={dismiss}>
        {text.gotIt}
      </Button>
    </section>
  );
}
