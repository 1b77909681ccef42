import {
  computeLeadershipSpans,
  type LeadershipSpan,
} from '../../cluster/state/timeline/leadership-spans.js';
import {
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
} from '../../cluster/state/timeline/timeline-position.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { narrationText } from '../headline/text.js';
import { useStores } from '../stores/index.js';
import { getTimeline } from '../stores/timeline.js';
import { describeTimelineEvent } from './outcomes.js';
import './timeline.css';

/** A slider over the run's events, which are evenly spaced, with which the user can go back to any time. */
export function Timeline() {
  const stores = useStores();
  const { viewStore } = stores;
  const timeline = getTimeline(stores);
  const text = narrationText.value;
  const { events } = viewStore.timelineView.value.narration;
  const past = viewStore.past.shown.value;
  if (events.length === 0) return <div class="timeline" />;
  const nowMs = viewStore.liveMs();
  const now = viewStore.isFinished ? text.end : text.now;
  const position =
    past === null ? events.length : convertTimeToTimelinePosition(events, past.clusterMs, nowMs);
  const shown = events[Math.floor(position)];
  const go = (to: number): void =>
    to >= events.length
      ? timeline.goToNow()
      : timeline.showTime(convertTimelinePositionToTime(events, to, nowMs), true);
  return (
    <div
      class="timeline"
      style={{ '--track': formatTrack(computeLeadershipSpans(events, nowMs), events.length) }}
    >
      <input
        type="range"
        min={0}
        max={events.length}
        step="any"
        value={position}
        aria-label={text.time}
        aria-valuetext={shown === undefined ? now : stripMarkup(describeTimelineEvent(stores, shown))}
        onInput={({ currentTarget }) => go(Number(currentTarget.value))}
      />
      <span aria-hidden="true">{now}</span>
    </div>
  );
}

/** Returns the CSS background of a track with this many events. It is darker while there is a leader. */
function formatTrack(spans: readonly LeadershipSpan[], count: number): string {
  const percent = (position: number): string => `${(position / count) * 100}%`;
  // A browser moves a colour stop up to the preceding one, which merges overlapping spans.
  const stops = spans.map(
    ({ from, to }) => `var(--line) 0 ${percent(from)}, var(--faint) 0 ${percent(to)}, `,
  );
  return `linear-gradient(to right, ${stops.join('')}var(--line) 0 100%)`;
}
