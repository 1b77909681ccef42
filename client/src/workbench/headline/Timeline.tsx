import { isSilentOutage } from '../../cluster/state/narration/current-state.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import {
  computeLeadershipSpans,
  type LeadershipSpan,
} from '../../cluster/state/timeline/leadership-spans.js';
import type { CutLinks, TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import {
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
} from '../../cluster/state/timeline/timeline-position.js';
import { rootFontPx } from '../../ui/font.js';
import { getDisplayedRun, getQuorumConfig, getRunProtocolText } from '../run-protocol.js';
import { type Stores, useStores } from '../stores/index.js';
import { getTimeline } from '../stores/timeline.js';
import { narrationText } from './text.js';
import './timeline.css';
import { eventText } from '../../protocols/common/text.js';
import { redact } from '../../ui/redaction/redact.js';

/** The width reserved for an event's label, such as "partition: Minji, Tomás", in rem. */
const labelRem = 12;
const marginsRem = 10;

/** Returns how many timeline events have room for a label. */
function countLabels(): number {
  return Math.max(2, Math.min(6, Math.floor((innerWidth / rootFontPx() - marginsRem) / labelRem)));
}

/** A timeline of the run's events, on which the user can go back to any time. */
export function Timeline() {
  const stores = useStores();
  const { viewStore } = stores;
  const timeline = getTimeline(stores);
  const text = narrationText.value;
  const { narration } = viewStore.timelineView.value;
  const { events: timelineEvents } = narration;
  const past = viewStore.past.shown.value;
  if (timelineEvents.length === 0) return <div class="timeline" />;
  const maxShown = countLabels();
  const nowMs = viewStore.liveMs();
  const now = viewStore.isFinished ? narrationText.value.end : text.now;
  const position =
    past === null
      ? timelineEvents.length
      : convertTimeToTimelinePosition(timelineEvents, past.clusterMs, nowMs);
  const at = Math.floor(position);
  // Keep the displayed event and the one before it among the labelled ones.
  const first = Math.max(0, Math.min(timelineEvents.length - maxShown, at - 1));
  const shown = timelineEvents.slice(first, first + maxShown);
  const end = first + shown.length;
  const go = (to: number, isSearching = false): void =>
    to >= timelineEvents.length
      ? timeline.goToNow()
      : timeline.showTime(convertTimelinePositionToTime(timelineEvents, to, nowMs), isSearching);
  const rest = timelineEvents.length - end;
  return (
    <div
      class="timeline"
      style={{
        '--steps': shown.length,
        '--track': formatTrack(computeLeadershipSpans(timelineEvents, nowMs), first, end),
      }}
    >
      {first > 0 && <span class="timeline-earlier">{text.earlier(first)}</span>}
      <input
        type="range"
        min={first}
        max={end}
        step="any"
        value={position}
        aria-label={text.time}
        aria-valuetext={past === null ? now : getTimelineEventLabel(stores, timelineEvents[at])}
        onInput={({ currentTarget }) => go(Number(currentTarget.value), true)}
      />
      <ol>
        {shown.map((timelineEvent, i) => (
          <li key={first + i} class={at === first + i ? 'shown' : ''}>
            <button type="button" onClick={() => go(first + i)}>
              {getTimelineEventLabel(stores, timelineEvent)}
            </button>
          </li>
        ))}
        <li class={past === null ? 'shown' : ''}>
          <button type="button" onClick={() => timeline.goToNow()}>
            {rest > 0 ? text.later(rest) : now}
          </button>
        </li>
      </ol>
    </div>
  );
}

/** Returns a label of two or three words for a set of cut links. */
function getPartitionLabel(stores: Stores<'cluster' | 'roster' | 'viewStore'>, links: CutLinks): string {
  const { roster } = stores;
  const text = narrationText.value.timeline;
  const shape = classifyPartition(links, getQuorumConfig(stores).voters);
  switch (shape.kind) {
    case 'none':
      return text.connected;
    case 'minority':
      return text.partitioned(shape.nodes.map((node) => roster.nameOf(node)));
    case 'split':
      return text.parts(shape.count);
    case 'link':
      return text.link(roster.nameOf(shape.from), roster.nameOf(shape.to), shape.isBidirectional);
    case 'links':
      return text.links;
  }
}

/** Returns the CSS background of the track between two positions. It is darker while there is a leader. */
function formatTrack(spans: readonly LeadershipSpan[], first: number, end: number): string {
  const percent = (position: number): string => `${((position - first) / (end - first)) * 100}%`;
  // A browser moves a colour stop up to the preceding one, which merges overlapping spans.
  const stops = spans.map(
    ({ from, to }) => `var(--line) 0 ${percent(from)}, var(--faint) 0 ${percent(to)}, `,
  );
  return `linear-gradient(to right, ${stops.join('')}var(--line) 0 100%)`;
}

/** Returns a label of two or three words for a timeline event. */
export function getTimelineEventLabel(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
  event: TimelineEvent | undefined,
): string {
  if (event === undefined) return '';
  if (event.kind === 'cut') return getPartitionLabel(stores, event.links);
  const { wording } = getRunProtocolText(stores.cluster);
  const { nameOf } = getDisplayedRun(stores);
  const { narration } = stores.viewStore.timelineView.value;
  const text = eventText.value.labels;
  switch (event.kind) {
    case 'elected':
      return wording.electedLabel(nameOf(event.node));
    case 'crashed':
      return text[
        event.nodes.some((node) => isSilentOutage(narration, node, event.atMs)) ? 'silent' : 'crashed'
      ](event.nodes.map(nameOf));
    case 'restarted':
      return text[event.isReconnection ? 'reconnected' : 'restarted'](nameOf(event.node));
    case 'committed':
      return event.count === 1 ? redact(event.entry.text) : text.commands(event.count);
    case 'overwritten':
      return wording.overwrittenLabel(redact(event.entry.text));
    case 'retried':
    case 'deduplicated':
      return text[event.kind](redact(event.entry.text));
    case 'equivocation':
      return text.equivocation;
    case 'prepare':
      return text.prepares(nameOf(event.node));
    case 'proposes':
      return text[event.isBound ? 'bound' : 'proposes'](redact(event.value));
    case 'chosen':
      return text.chosen(redact(event.value));
    case 'broadcast':
      return event.count === 1 ? redact(event.text) : text.broadcasts(event.count);
    case 'delivered-by-all':
      return text.deliveredByAll(redact(event.text));
  }
}
