import { formatCount, formatNumber } from '../ui/text/sentence.js';

/** English labels for the switch between showing one merged replicated log and each node's own log. */
export const logViewsEn = {
  title: 'Log',
  history: 'Replicated log',
  nodes: 'Logs by node',
  deliveries: 'Deliveries',
  coordination: 'Presence and locks',
};

/** English labels for the buttons that open the side panels. The safety button's label is in `safetyEn`. */
export const panelsEn = {
  viewSwitch: 'View',
  messages: 'Messages',
  events: 'Events',
};

/** English text for the table that compares the messages delivered by each node. */
export const deliveriesEn = {
  title: 'Delivery order by node',
  note: 'side by side',
  empty: 'Nothing delivered yet.',
  verdict: (moved: number, missing: number) => {
    if (moved === 0 && missing === 0) return 'same on every node';
    const order = moved === 0 ? '' : `${moved} in a different order`;
    const lost = missing === 0 ? '' : `${missing} not delivered`;
    return [order, lost].filter((part) => part !== '').join(' · ');
  },
  deliveredFrom: (name: string) => `delivered from ${name}`,
  moved: 'in a different order here',
  repeated: 'delivered again after restart',
  repeatedCount: (count: number) => `↻ ${formatNumber(count)} delivered again after restart`,
  notHere: 'not delivered here',
  missing: (name: string) => `Not delivered by ${name}`,
  from: (name: string) => `from ${name}`,
  spread: (text: string, nodes: number, hops: number, copies: number) =>
    `“${text}”: ${formatCount(nodes, 'node')}, at most ${formatCount(hops, 'hop')}, ${formatCount(copies, 'copy', 'copies')};`,
  redundancy: (more: number) => `redundancy ${Math.round(more * 100) / 100}`,
  /**
   * Says how many nodes a broadcast reached. It is shown instead of the full statistics when this tab's data
   * may be incomplete.
   */
  spreadInPart: (text: string, nodes: number) =>
    `“${text}”: ${formatCount(nodes, 'node')}; this tab may have missed some copies`,
};

/** English labels for a node's state fields under a broadcast protocol. */
export const broadcastStateFieldsEn = {
  eager: 'forwards to (eager)',
  lazy: 'announces to (lazy)',
  passive: 'passive view',
  lost: 'neighbours lost',
  missing: 'announced, not received',
  incarnation: 'incarnation',
  broadcast: 'own broadcasts',
  stored: 'stored for relaying',
  held: 'held back for ordering',
  linked: 'links',
  delivered: 'delivered',
} as { readonly [field: string]: string };

/** English text that warns that some of the nodes' trace events never reached this page. */
export const traceGapsEn = {
  events: (count: number) => `${formatCount(count, 'event')} not shown`,
  hint: 'Nodes skipped these events under load, or they occurred before this page opened. Each node’s state is still complete.',
  verdict: 'This screen missed some events, so its check is incomplete.',
};

/** English text for the box that broadcasts a typed message. */
export const chatEn = {
  title: (name: string) => `Broadcast via ${name}`,
  placeholder: 'Hello everyone',
  numbered: (count: number) => `Send ${count} messages`,
  numberedHint:
    'Broadcasts numbered messages in a burst. Do this on two nodes at once, then compare the delivery orders.',
};

/** English text for single-stepping and breakpoints. */
export const singleStepEn = {
  title: 'Single step',
  pauseWhen: 'Pause when…',
  invariantViolated: 'an invariant is violated',
  stops: (what: string) => `Pauses when ${what}`,
  stopped: (what: string) => `Paused: ${what}`,
  reasons: {
    poll: 'Paused for a poll',
    commands: 'Paused: submit a command on each side',
  },
  milestones: { candidacy: 'an election starts', lead: 'a leader is elected', commit: 'a command commits' },
  valueLearned: 'a node learns the chosen value',
  choose: 'Select a pending timer or message below to run only that step.',
  deliver: (kind: string) => `Deliver this ${kind} now`,
  drop: (kind: string) => `Drop this ${kind}`,
  fire: (timer: string) => `Fire the ${timer} now`,
};
