import { formatNumber } from '../ui/text/sentence.js';

/** English text for room permissions, the host's identity and rejected changes to the room. */
export const roomControlEn = {
  title: 'Permissions',
  /**
   * The default discussion topic of a new room, and the preset commands that students can submit about it.
   */
  words: {
    topic: 'What is for lunch?',
    values: ['kimbap', 'bulgogi', 'pizza', 'noodles'],
    allowFreeText: false,
  },
  /** Describes what this tab is permitted to do. */
  own: {
    host: 'You are the host.',
    coHost: 'You are a co-host: you can do everything except appoint co-hosts and end the room.',
    nothing: 'The host does not allow students to crash nodes.',
    'own-node': 'You can crash and restart your own node.',
    everything: 'You can control the cluster as the host does.',
    watching: 'This page is watch-only.',
  },
  coHost: 'co‑host',
  actions: (name: string) => `Actions for ${name}`,
  appoint: 'Make co-host',
  appointTitle:
    'A co-host can do everything except appoint co-hosts and end the room, even while you are offline',
  dismiss: 'Revoke co-host',
  rename: 'Rename',
  newName: (name: string) => `New name for ${name}`,
  save: 'Save',
  remove: 'Remove',
  removeTitle: 'Removes this tab from the room until you readmit it.',
  readmit: (name: string) => `Readmit ${name}`,
  dismissFirst: 'The host must revoke the co-host role first.',
  hostKey: 'Host key',
  trust: {
    own: 'The link and QR code include this key, so a server can’t impersonate you.',
    link: 'This key matches the one in your link.',
    'first-use':
      'You joined with the code only, so this tab trusted the first host key it received. Compare it with the host’s screen.',
  },
  hostMismatch: 'Host key mismatch',
  hostMismatchText: (code: string) =>
    `For ${code}, the server offered a room whose host differs from the one in your link. This tab has not joined it.`,
  hostMismatchAdvice: 'Ask the host for the link again. If the real room appears, this page joins it.',
  reopened: (time: string) => `You have reopened a room from ${time}. No other tabs are here.`,
  continueRoom: 'Continue',
  openNew: 'Open a new room',
  refused: (n: number) => `${formatNumber(n)} rejected`,
  refusedText: 'These changes to the room were not applied here.',
};

/** English text for the control that turns signaling off and on. */
export const signalingEn = {
  stop: 'Disconnect server',
  resume: 'Reconnect server',
  stopped: 'Signaling is off, so new tabs can’t connect. The cluster keeps running.',
  stillRelays: 'The server is still relaying for tabs that can’t connect directly.',
  title: 'Disconnects every tab that does not need the server’s relay. The server still serves pages.',
  waits: 'Pages still load, but a new or reloaded tab must wait until the host reconnects the server.',
};
