import { defineText } from '../ui/text/language.js';
import { summarizeNames } from '../ui/text/names.en.js';

/**
 * Text about tabs that are offline, and about tabs that rejoin as a new node because their browser
 * lost the previous node's identity.
 */
export const offlineText = defineText('offline', {
  translated: 'Browser translation stops this page from updating. Turn it off and reload this tab.',
  youVoted:
    'A voter with your name is offline. If that was you, this browser did not store your node, as in a private window. The host can make you a voter again.',
  host: (name: string) =>
    `The host, ${name}, is offline. Runs can’t be started or stopped until ${name} returns.`,
  youHosted:
    'The host has your name and is offline. If that was you, this browser did not store the host key, as in a private window.',
  coHosts: (who: readonly string[]) => `${summarizeNames(who)} can act for the host.`,
});

/** Labels for a node whose membership is changing. */
export const membershipStatusText = defineText('membershipStatus', {
  newcomer: 'waiting to join',
  learner: 'catching up',
  joining: 'becoming a voter',
  leaving: 'leaving the voters',
});

/** Labels for Byzantine nodes and their strategies. */
export const byzantineStateText = defineText('byzantineState', {
  strategies: {
    silent: { name: 'Stay silent', label: 'stays silent', text: 'Sends no proposals, votes or replies.' },
    equivocating: {
      name: 'Equivocate',
      label: 'equivocates',
      text: 'Sends conflicting messages to different nodes.',
    },
    'forge-votes': {
      name: 'Forge votes',
      label: 'forges',
      text: 'Also votes in the others’ names, without their signatures.',
    },
    colluding: {
      name: 'Collude',
      label: 'colludes',
      text: 'Waits until more than f nodes collude. They withhold votes until one is primary, then break agreement on the next command.',
    },
    manual: { name: 'Played by hand', label: 'Byzantine', text: 'A person chooses each message.' },
  },
  byzantine: 'Byzantine',
  was: (how: string) => `was Byzantine: ${how}`,
});

/** Labels for a node that is not up. */
export const nodeStateText = defineText('nodeState', {
  silent: 'not responding',
  crashed: 'crashed',
  left: 'left',
  stopped: 'stopped',
});

/** Labels for the state of the link to a tab. */
export const linkText = defineText('link', {
  otherBrowser: 'Browser',
  self: 'this tab',
  connecting: 'connecting',
  direct: 'direct',
  turn: 'via TURN',
  relayed: 'via the server',
  backoff: 'reconnecting',
  silent: 'not responding',
  indirect: 'via other tabs',
  closed: 'closed',
  hidden: 'in background',
  crashed: 'closed or asleep',
  left: 'left',
  watching: 'watch-only',
});

/** Labels for the device type that a tab reports. */
export const devicesText = defineText('devices', {
  laptop: 'laptop',
  phone: 'phone',
  tablet: 'tablet',
} as { readonly [device: string]: string });
