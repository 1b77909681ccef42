import { num } from './sentence.js';

/** The views of what was written, in English. */
export const recordEn = {
  title: 'What was written',
  history: 'History',
  nodes: 'Each node',
  said: 'What was said',
  together: 'Together',
};

/** Buttons for the panels at the edge, in English. What the one for the rules says depends on them. */
export const panelsEn = {
  halves: 'What is shown',
  messages: 'Messages',
  events: 'Events',
  votes: 'Who votes',
  costs: 'Costs',
  leases: 'Leases',
};

/** Deliveries of every node, side by side, in English. */
export const deliveriesEn = {
  title: 'Delivered, in each node’s order',
  note: 'side by side',
  empty: 'Nothing delivered yet.',
  verdict: (moved: number, missing: number) => {
    if (moved === 0 && missing === 0) return 'the same everywhere';
    const order = moved === 0 ? '' : moved === 1 ? '1 in another order' : `${moved} in another order`;
    const lost = missing === 0 ? '' : missing === 1 ? '1 not delivered' : `${missing} not delivered`;
    return [order, lost].filter((part) => part !== '').join(' · ');
  },
  deliveredOf: (name: string) => `delivered of ${name}`,
  moved: 'in another order here',
  repeated: 'delivered again after restart',
  repeatedCount: (count: number) => `↻ ${num(count)} delivered again after restart`,
  notHere: 'not delivered here',
  missing: (name: string) => `Not delivered at ${name}`,
  from: (name: string) => `from ${name}`,
  spread: (text: string, nodes: number, hops: number, copies: number) =>
    `“${text}”: at ${num(nodes)} nodes, ${num(hops)} ${hops === 1 ? 'hop' : 'hops'} at most, ${num(copies)} ${copies === 1 ? 'copy' : 'copies'};`,
  redundancy: (more: number) => `redundancy ${Math.round(more * 100) / 100}`,
  /** Where some of its copies may not be known here. */
  spreadInPart: (text: string, nodes: number) =>
    `“${text}”: at ${num(nodes)} nodes; some of its copies may not be known here`,
};

/** A node's state under a broadcast protocol, in English. */
export const broadcastDetailEn = {
  eager: 'sends on to',
  lazy: 'tells of it',
  passive: 'passive view',
  lost: 'neighbours lost',
  missing: 'announced, not yet here',
  incarnation: 'incarnation',
  broadcast: 'own broadcasts',
  stored: 'kept for others',
  held: 'held back for their order',
  linked: 'links',
  delivered: 'delivered',
} as { readonly [field: string]: string };

/** Missing parts of the trace, in English. */
export const notShownEn = {
  events: (count: number) => (count === 1 ? '1 event not shown' : `${num(count)} events not shown`),
  hint: 'So many that nodes left some out, or from before this page was open. Each node’s state is complete all the same.',
  verdict: 'This screen missed some events, so its check is incomplete.',
};

/** A line to everybody, in English. */
export const chatEn = {
  title: (name: string) => `Say something to all, as ${name}`,
  placeholder: 'Hello everybody',
  numbered: (count: number) => `Say 1 to ${count}`,
  numberedHint: 'All at once, to everybody. Let somebody else press it as well, and compare the orders.',
};

/** One step at a time, in English. */
export const stepEn = {
  title: 'One step at a time',
  stopWhen: 'Stop when…',
  ruleBreaks: 'a rule breaks',
  stops: (what: string) => `Stops when ${what}`,
  stopped: (what: string) => `Stopped: ${what}`,
  reasons: {
    question: 'All stands still for a question',
    words: 'All stands still: say a word on each side',
  },
  milestones: { stand: 'somebody asks to lead', lead: 'somebody leads', commit: 'a word is decided' },
  oneMoreKnows: 'one more node knows what is chosen',
  choose: 'Choose a timer or a message that waits below: it happens, and nothing else.',
  deliver: (kind: string) => `Deliver this ${kind} now`,
  lose: (kind: string) => `Lose this ${kind}`,
  fire: (timer: string) => `Let the ${timer} fire now`,
};
