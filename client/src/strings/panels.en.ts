import { formatCount } from '../ui/text/sentence.js';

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

/** English text that warns that some of the nodes' trace events never reached this page. */
export const traceGapsEn = {
  events: (count: number) => `${formatCount(count, 'event')} not shown`,
  hint: 'Nodes skipped these events under load, or they occurred before this page opened. Each node’s state is still complete.',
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
  choose: 'Select a pending timer or message below to run only that step.',
  deliver: (kind: string) => `Deliver this ${kind} now`,
  drop: (kind: string) => `Drop this ${kind}`,
  fire: (timer: string) => `Fire the ${timer} now`,
};
