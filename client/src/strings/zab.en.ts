import { summarizeNames } from './names.en.js';
import { counted, emitterNames, type Notes, nodeNameIn, plural, reasonText, text } from './sentence.js';

/** Reasons for entering the election phase. */
const reasons: { readonly [reason: string]: string } = {
  started: 'just started',
  'leader-silent': 'the leader timed out',
  'leader-gone': 'the leader is gone',
  'leader-looking': 'the leader stepped down',
  'candidate-gone': 'the elected node did not become leader',
  'epoch-refused': 'a later epoch was already promised',
  'no-quorum': 'no quorum is responding',
  'behind-followers': 'a follower has a newer history',
  'later-epoch': 'another node has promised a later epoch',
};

/** English sentence for each ZAB note code. */
export const zabNotesEn = {
  looking: (me, d, name) =>
    `${summarizeNames(emitterNames(me, d, name))} entered the election phase: ${reasonText(reasons, d)}.`,
  'votes-for': (me, d, name) =>
    `Election: ${summarizeNames(emitterNames(me, d, name))} voted for ${nodeNameIn(d, 'to', name)} (epoch ${text(d, 'epoch')}, last zxid ${text(d, 'zxid')}).`,
  'prospective-leader-elected': (me) => `${me} is the prospective leader and starts the discovery phase.`,
  'epoch-promised': (me, d, name) =>
    `Discovery: ${summarizeNames(emitterNames(me, d, name))} promised ${nodeNameIn(d, 'to', name)} to reject epochs below ${text(d, 'term')}.`,
  'epoch-refused': (me, d, name) =>
    `Discovery: ${me} rejected ${nodeNameIn(d, 'from', name)}’s epoch ${text(d, 'epoch')}, having promised epoch ${text(d, 'accepted')}.`,
  synchronizes: (me, d, name) => {
    const to = nodeNameIn(d, 'to', name);
    const lacks = counted(Number(d['lacks']), 'transaction');
    switch (text(d, 'mode')) {
      case 'TRUNC':
        return `Synchronization (TRUNC): ${to} must drop its transactions after zxid ${text(d, 'keep')}, which ${me} does not have.${text(d, 'lacks') === '0' ? '' : ` It receives ${lacks}.`}`;
      case 'SNAP':
        return `Synchronization (SNAP): ${to} is too far behind, so ${me} sends a snapshot.`;
      default:
        return text(d, 'lacks') === '0'
          ? `Synchronization (DIFF): ${to} already has ${me}’s whole history.`
          : `Synchronization (DIFF): ${to} matches ${me} up to zxid ${text(d, 'keep')} and receives ${lacks}.`;
    }
  },
  'history-truncated': (me, d) => {
    const [from, to, last] = [text(d, 'from'), text(d, 'to'), text(d, 'last')];
    return from === to
      ? `${me} truncated uncommitted entry ${to} (zxid ${last}).`
      : `${me} truncated uncommitted entries ${from} to ${to} (last zxid ${last}).`;
  },
  'epoch-adopted': (me, d, name) => {
    const who = emitterNames(me, d, name);
    return `${summarizeNames(who)} ${plural(who.length, 'follows', 'follow')} ${nodeNameIn(d, 'leader', name)} in epoch ${text(d, 'epoch')}.`;
  },
  established: (me, d) =>
    `${me} is the leader of epoch ${text(d, 'epoch')}: a quorum has synchronized, so the broadcast phase starts.`,
} as const satisfies Notes;
