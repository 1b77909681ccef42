import { formatValueText } from '@quorate/shared/store';
import type { ChosenValue } from '../../api/types.js';
import { getCommandWaitReason } from '../../api/wait-reason.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import { countVotersWithEntry } from '../../model/membership/summaries.js';
import type { Stores } from '../../stores/index.js';
import type { Roster } from '../../stores/roster.js';
import { redact } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { findAgreementViolation } from '../cluster/safety/displayed-safety.js';
import { getQuorumConfig, getRunProtocolText } from '../run-protocol.js';
import { proposeText, submitText } from './text.js';

type MessageStatus = { readonly title: string; readonly why: string; readonly isDone: boolean };

/**
 * Describes the outcome of this tab's last message, or why it is still waiting. Returns null if there is no
 * message. Once agreement is violated, a commit guarantees nothing. For a completed message, the My node
 * screen then gets the outcome without its explanation, and other screens get null.
 */
export function describeLastMessage(stores: Stores): MessageStatus | null {
  const status = describeOutcome(stores);
  if (status?.isDone !== true) return status;
  return findAgreementViolation(stores) === null ? status : null;
}

function describeOutcome(stores: Stores): MessageStatus | null {
  const { cluster, roster, commands } = stores;
  if (commands.visibleLastMessage === null) return null;
  const { text: sent, outcome } = commands.visibleLastMessage;
  const text = submitText.value;
  const propose = proposeText.value;
  const { wording, guarantee = '' } = getRunProtocolText(cluster);
  const status = cluster.status.value;
  const message = markUpNodeName(redact(sent));
  switch (outcome.type) {
    case 'waiting': {
      const title =
        getProtocolKind(cluster) === 'log' ? text.pending(message) : propose.pending(redact(sent));
      return { title, why: waitsWhy(stores, sent), isDone: false };
    }
    case 'error':
      return { title: text.failed(message), why: outcome.message, isDone: false };
    case 'chosen':
      return { title: choiceText(roster, sent, outcome.choice), why: text.chosenWhy, isDone: true };
    case 'sent': {
      if (getProtocolKind(cluster) === 'broadcast')
        return { title: text.broadcast(message), why: guarantee, isDone: false };
      const { voters, needed } = getQuorumConfig(stores);
      // A quorum has stored every committed entry, even if the nodes' latest summaries are older.
      const holders = Math.max(needed, countVotersWithEntry(status.nodes, voters, outcome.sequence));
      return {
        title: wording.ownCommitted(message),
        why: wording.committedWhy(holders, voters.length, needed),
        isDone: true,
      };
    }
  }
}

function waitsWhy(stores: Stores<'cluster' | 'viewStore' | 'roster'>, sent: string): string {
  const { cluster, viewStore, roster } = stores;
  const { pendingWhy, noReply, replyPending } = getRunProtocolText(cluster).wording;
  const last = viewStore.now.value.narration.events.at(-1);
  const isCommitted =
    last?.kind === 'committed' && last.entry.author === roster.self?.id && last.entry.text === sent;
  if (isCommitted && cluster.status.value.stoppedAt === 'commit') return replyPending;
  const { voters, needed } = getQuorumConfig(stores);
  const waitReason = getCommandWaitReason(cluster.status.value, roster.tabs, cluster.faults.value);
  if (waitReason === 'partitioned') return submitText.value.partitioned;
  if (waitReason === 'on-its-way' && getProtocolKind(cluster) !== 'log') return '';
  return waitReason === 'on-its-way' ? noReply(needed, voters.length) : pendingWhy[waitReason];
}

/** Describes the value that was chosen and who proposed it. `own` is the value that this user proposed. */
function choiceText(roster: Roster, own: string, choice: ChosenValue): string {
  const text = proposeText.value;
  const value = formatValueText(choice.value);
  if (choice.by === roster.self?.id) return text.own(redact(value));
  const by = markUpNodeName(roster.nameOf(choice.by));
  return value === own ? text.same(redact(value), by) : text.another(redact(own), redact(value), by);
}
