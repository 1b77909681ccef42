import { type EventSentenceFormatters, formatEventField } from '../../ui/text/event-sentences.js';
import { defineText } from '../../ui/text/language.js';
import { formatCount } from '../../ui/text/sentence.js';

export const eventLogText = defineText('eventLog', {
  title: 'Events',
  empty: 'No events yet.',
  times: (n: number) => formatCount(n, 'time'),
  sentences: {
    crashed: (me) => `${me} crashed. Its disk is intact.`,
    started: (me) => `${me} started with an empty disk.`,
    restarted: (me) => `${me} restarted and recovered from its disk.`,
    stopped: (me) => `${me} stopped.`,
    'snapshot:taken': (me, d) => `${me} took a snapshot up to entry ${formatEventField(d, 'index')}.`,
    'snapshot:sent': (me, d, name) => `${me} sent its snapshot to ${name(formatEventField(d, 'peer'))}.`,
    'snapshot:installed': (me, d) =>
      `${me} installed a snapshot up to entry ${formatEventField(d, 'index')}.`,
    'snapshot:rejected': (me) => `${me} rejected a snapshot.`,
  } as EventSentenceFormatters,
  /**
   * The fallback text for an event type that has no translation. It shows the node's name (`me`) and the
   * event's raw code and data.
   */
  unknown: (me: string, code: string, data: string) => `${me}: ${code}${data === '' ? '' : ` (${data})`}`,
});

export const messagesText = defineText('messagesPanel', {
  title: 'Messages',
  diagram: 'Recent messages between the nodes, without heartbeats; time runs downwards',
  restarted: 'restarted',
  selected: 'this event',
  someNodes: (shown: number, all: number) => `Messages between ${shown} of the ${all} nodes`,
});

/** Text that warns that some of the nodes' trace events never reached this page. */
export const traceGapsText = defineText('traceGaps', {
  events: (count: number) => `${formatCount(count, 'event')} not shown`,
  hint: 'Nodes skipped these events under load, or they occurred before this page opened. Each node’s state is still complete.',
});
