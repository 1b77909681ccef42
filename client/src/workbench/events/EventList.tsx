import type { EventLogItem } from '../../cluster/state/view-state/state.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import type { EventSentenceFormatters } from '../../ui/text/event-sentences.js';
import { formatNumber, markUpNodeName } from '../../ui/text/sentence.js';
import { getRunProtocolText } from '../run-protocol.js';
import { useStores } from '../stores/index.js';
import type { TraceJump } from '../stores/timeline.js';
import { eventLogText } from '../text.js';
import './events.css';

const shown = 30;

/** Lists the latest events of the run as sentences, newest first. After a jump, the list starts at that event. */
export function EventList() {
  const { cluster, viewStore, roster, timeline } = useStores();
  const text = eventLogText.value;
  const { events } = getRunProtocolText(cluster);
  const view = viewStore.panels.value;
  const jump = timeline.jumpedTo.value;
  // A recording of a simulation runs at full speed, so show milliseconds, as its transcript does.
  const digits = viewStore.isFinished ? 3 : 2;
  const items = view.eventLog
    .filter(({ atMs }) => jump === null || atMs < jump.atMs + 1)
    .slice(-shown)
    .reverse();
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list
    <section class="event-log" aria-label={text.title} tabIndex={0}>
      {items.length === 0 && <p class="empty">{text.empty}</p>}
      <ol>
        {items.map((item) => (
          <li key={item.key} class={isAt(item, jump) ? 'jumped' : ''}>
            <time>{(Math.max(0, item.atMs) / 1000).toFixed(digits)} s</time>
            <span>
              <Sentence text={describeEventLogItem(item, events, (id) => roster.nameOf(id))} />
              {isRepeated(item) && <small> {text.times(item.count)}</small>}
            </span>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Returns whether this line of the event log includes the event that the user has navigated to. */
function isAt({ node, atMs, lastMs }: EventLogItem, jump: TraceJump | null): boolean {
  return node === jump?.node && jump.atMs > atMs - 1 && jump.atMs < lastMs + 1;
}

/**
 * Returns the localised sentence for an event log item. An item with an unknown code is shown as its raw code
 * and data.
 */
function describeEventLogItem(
  item: EventLogItem,
  protocolSentences: EventSentenceFormatters,
  nameOf: (id: string) => string,
): string {
  const { sentences, unknown } = eventLogText.value;
  const name = (id: string): string => markUpNodeName(nameOf(id));
  const me = name(item.node);
  const sentence = protocolSentences[item.code] ?? sentences[item.code];
  const { value } = item.data;
  // A note's `value` is user-written text and must be redacted.
  const data = typeof value === 'string' ? { ...item.data, value: redact(value) } : item.data;
  if (sentence !== undefined) return sentence(me, data, name);
  const fields = Object.entries(data)
    .map(
      ([key, value]) =>
        `${key} ${typeof value === 'number' ? formatNumber(value) : nameIfNode(value, nameOf)}`,
    )
    .join(', ');
  return unknown(me, item.code.replace(/^note:/, ''), fields);
}

function nameIfNode(value: string | boolean | null, nameOf: (id: string) => string): string {
  return typeof value === 'string' && value.length === 26 ? nameOf(value) : String(value);
}

/**
 * Returns whether a line of the event log needs a repeat count. It does not if a range of entries or a list
 * of nodes in the line already accounts for the repeats.
 */
function isRepeated(item: EventLogItem): boolean {
  if (item.data['first'] !== undefined) return false;
  const nodes = item.data['nodes'];
  return item.count > (typeof nodes === 'string' ? nodes.split(' ').length : 1);
}
