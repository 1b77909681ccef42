import { defineText } from '../../ui/text/language.js';
import { summarizeNames } from '../../ui/text/names.en.js';
import { pluralize } from '../../ui/text/sentence.js';

export const membershipText = defineText('membership', {
  button: 'Membership',
  transferLeadership: (name: string) => `Make ${name} leader`,
  removeVoter: (name: string) => `Remove voter ${name}`,
  replace: (offline: string, next: string) => `Replace ${offline} with ${next}`,
  addVoter: (name: string) => `Add voter ${name}`,
  alreadyLeader: (name: string) => `${name} is already the leader.`,
  tooFew: (n: number) => `At least ${n} voters are needed to tolerate a crash.`,
  tooMany: (n: number) => `The maximum is ${n} voters.`,
  changing: 'A membership change is in progress.',
  catchingUp: (names: string) => `Waiting for ${names} to catch up with the log before voting.`,
  cancel: 'Cancel',
  jointConsensus: 'Joint consensus: decisions need a majority of both the old and the new voters.',
  majorityGone: (here: number, all: number) =>
    `${here} of ${all} voters ${pluralize(here, 'is', 'are')} online, and nothing commits without a quorum. Reopen the closed tabs. If they are permanently lost, stop the run and start a new one, which begins with an empty log.`,
  rejoined: (who: readonly string[]) =>
    `${summarizeNames(who)}: offline, but a non-voter with the same name has joined. If it is the same person, their browser did not store the old node.`,
  restoreVoter: 'Restore as voter',
  stopFirst: 'Stop the run and start a new one to let every tab vote.',
  rotateVoters: 'Rotate voters',
});
