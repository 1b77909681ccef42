import { summarizeNames } from '../ui/text/names.en.js';

/**
 * English text about tabs that are offline, and about tabs that rejoin as a new node because their browser
 * lost the previous node's identity.
 */
export const offlineEn = {
  translated: 'Browser translation stops this page from updating. Turn it off and reload this tab.',
  /** Status label of a node whose tab is closed or whose phone is locked. */
  state: 'offline',
  voters: (who: readonly string[]) =>
    `${summarizeNames(who)}: offline, but a non-voter with the same name has joined. If it is the same person, their browser did not store the old node.`,
  restoreVoter: 'Restore as voter',
  unsafeRecovery: 'Recover with the tabs that are online (unsafe)',
  stopFirst: 'Stop the run and start a new one to let every tab vote.',
  youVoted:
    'A voter with your name is offline. If that was you, this browser did not store your node, as in a private window. The host can make you a voter again.',
  host: (name: string) =>
    `The host, ${name}, is offline. Runs can’t be started or stopped until ${name} returns.`,
  youHosted:
    'The host has your name and is offline. If that was you, this browser did not store the host key, as in a private window.',
  coHosts: (who: readonly string[]) => `${summarizeNames(who)} can act for the host.`,
};
