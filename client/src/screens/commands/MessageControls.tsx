import { formatValueText } from '@quorate/shared/store';
import { useEffect, useState } from 'preact/hooks';
import type { ChosenValue } from '../../api/types.js';
import { getCommandWaitReason } from '../../api/wait-reason.js';
import { getProtocolKind, getRunId } from '../../cluster/cluster.js';
import { countVotersWithEntry, getLatestMessageCounts } from '../../model/membership/summaries.js';
import type { Stores } from '../../stores/index.js';
import { useStores } from '../../stores/index.js';
import { canTypeFreely, getPresets } from '../../stores/room.js';
import type { Roster } from '../../stores/roster.js';
import { Button } from '../../ui/Button.js';
import { CheckIcon } from '../../ui/icons.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { findAgreementViolation, isViolationAnnounced } from '../cluster/safety/displayed-safety.js';
import { getQuorumConfig, getRunProtocolText } from '../run-protocol.js';
import { UserText } from '../UserText.js';
import { findOwnPartition } from './own-partition.js';
import { proposeText, submitText } from './text.js';
import './messages.css';

/**
 * Maximum length of a custom message. Longer ones would be truncated and indistinguishable in the cluster
 * view.
 */
const maxMessageLength = 32;

/** Buttons that submit the preset messages, plus a text field if this tab may type its own. */
export function PresetButtons() {
  const { cluster, room, roster, commands } = useStores();
  useSession({ cluster, commands, roster });
  const { values } = getPresets(room);
  const sent = commands.visibleLastMessage?.text;
  return (
    <div class="message-controls">
      <div class="message-presets">
        {values.map((message) => (
          <Button
            key={message}
            pressed={message === sent}
            disabledReason={commands.sendDisabledReason()}
            onClick={() => commands.sendMessage(message)}
          >
            {redact(message)}
          </Button>
        ))}
      </div>
      {canTypeFreely(room) && <CustomMessageInput />}
    </div>
  );
}

/**
 * Opens this tab's client session in advance, instead of with its first command.
 * Opening a session needs a quorum. Without one already open, a tab in a minority partition could not submit
 * commands at all.
 */
function useSession({ cluster, commands, roster }: Stores<'cluster' | 'commands' | 'roster'>): void {
  const run =
    getProtocolKind(cluster) === 'log' && commands.sendDisabledReason() === null
      ? getRunId(cluster)
      : undefined;
  useEffect(() => {
    // A tab that has just been removed is no longer listed.
    if (run === undefined || roster.self === undefined) return;
    commands
      .client()
      .openSession()
      .catch((cause: unknown) =>
        console.warn('Could not open a session in advance; the first command will open it:', cause),
      );
  }, [cluster, run, roster.self?.id]);
}

/** A text field that submits a custom message from this tab's node. */
function CustomMessageInput() {
  const { roster, commands } = useStores();
  const text = submitText.value;
  const [message, setMessage] = useState('');
  const disabledReason = commands.sendDisabledReason();
  return (
    <form
      class="message-custom"
      onSubmit={(event) => {
        event.preventDefault();
        if (disabledReason !== null || message.trim() === '') return;
        commands.sendMessage(message.trim());
        setMessage('');
      }}
    >
      <input
        value={message}
        maxLength={maxMessageLength}
        placeholder={text.own}
        aria-label={text.own}
        autocomplete="off"
        onInput={(event) => setMessage(event.currentTarget.value)}
      />
      <Button disabledReason={disabledReason}>
        {text.submitVia(roster.self?.name ?? commonText.value.you)}
      </Button>
    </form>
  );
}

/**
 * Shows the status of the last message submitted from this tab. It is always rendered, so that the layout
 * does not shift.
 */
export function MessageStatusText() {
  const stores = useStores();
  const {
    title = '',
    why = stores.commands.sendDisabledReason() ?? submitText.value.hints[getProtocolKind(stores.cluster)],
    isDone = false,
  } = describeLastMessage(stores) ?? {};
  return (
    <p class="message-status" role="status">
      <strong>
        <Sentence text={title} /> {isDone && <CheckIcon />}
      </strong>{' '}
      <span class="muted">
        <Sentence text={why} />
      </span>
    </p>
  );
}

/**
 * A one-line version of the message status for narrow spaces. It is always rendered, so that the layout
 * does not shift.
 */
export function MessageStatusLine() {
  const { title = '', why = '' } = describeLastMessage(useStores()) ?? {};
  return (
    <p class="message-status-line muted" role="status">
      <Sentence text={`${title} ${why}`} />
    </p>
  );
}

type MessageStatus = { readonly title: string; readonly why: string; readonly isDone: boolean };

/**
 * Describes the outcome of this tab's last message, or why it is still waiting. Returns null if there is no
 * message. Once agreement is violated, a commit guarantees nothing. For a completed message, the My node
 * screen then gets the outcome without its explanation, and other screens get null.
 */
export function describeLastMessage(stores: Stores): MessageStatus | null {
  const status = describeOutcome(stores);
  if (status?.isDone !== true) return status;
  // Reading the verdict subscribes to every node's trace, which a phone must not have to download.
  if (stores.navigation.view.value === 'my-node')
    return isViolationAnnounced(stores) ? { ...status, why: '' } : status;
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

/** Shows a tally of the users' messages, in which each user's latest committed message counts once. */
export function CommittedMessageCounts() {
  const stores = useStores();
  const { cluster, roster } = stores;
  const submit = submitText.value;
  const { nodes, voters } = cluster.status.value;
  // During a partition, use only the summaries from this tab's side.
  const own = findOwnPartition(stores)?.nodes ?? Object.keys(nodes);
  // Any tab can be an observer and report any tally, so only voters count.
  const reports = Object.entries(nodes).filter(([id]) => own.includes(id) && voters.includes(id));
  const latest = getLatestMessageCounts(Object.fromEntries(reports), (id) => roster.isUp(id));
  const tally = latest?.tally ?? [];
  return (
    <section class="message-tally" aria-label={submit.latestChoices}>
      {latest !== null && tally.length > 0 && (
        <p class="muted">
          <Sentence text={submit.reportedBy(markUpNodeName(roster.nameOf(latest.reporter)))} />
        </p>
      )}
      {tally.length === 0 && <p class="muted">{submit.nothing}</p>}
      <ul>
        {tally.map(([message, count]) => (
          <li key={message}>
            <strong>
              <UserText text={message} />
            </strong>{' '}
            {count}
          </li>
        ))}
      </ul>
    </section>
  );
}
