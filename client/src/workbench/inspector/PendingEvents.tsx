import { getOwn, type MessageDisplayInfo } from '@quorate/protocols/core';
import { getInboxMessages } from '../../cluster/state/view-state/flights.js';
import type { TrackedMessage } from '../../cluster/state/view-state/state.js';
import { usePeriodicRerender } from '../../ui/hooks/timers.js';
import { commonText } from '../../ui/text/common.text.js';
import { formatNumber } from '../../ui/text/sentence.js';
import { ActionButton, performAction } from '../actions/action.js';
import { getRunProtocolText } from '../run-protocol.js';
import { actionErrorsText } from '../stores/action-errors.text.js';
import { useStores } from '../stores/index.js';
import {
  fireTimer,
  getMessageName,
  inspectMessage,
  outOfOrderDisabledReason,
  stepMessage,
} from './actions.js';
import { inspectorText } from './text.js';
import './inspector.css';

/** The number of digits of a digest to show, the same as in the table of sequence numbers. */
const digitsShown = 4;
/**
 * The number of queued messages to list. The list always reserves this height, so that the content below does
 * not jump with every heartbeat.
 */
const messagesShown = 3;
/**
 * The number of queued messages to list while the run is paused. The list is then scrollable, so that the
 * user can pick a message to deliver.
 */
const messagesShownPaused = 40;

/** Lists a node's timers and its queued messages in order of delivery, at a fixed height. */
export function PendingEventsSection({ node, name }: { readonly node: string; readonly name: string }) {
  const stores = useStores();
  const { cluster, viewStore } = stores;
  const text = inspectorText.value;
  const view = viewStore.panels.value;
  const inbox = getInboxMessages(view, node);
  const { paused } = cluster.status.value;
  const isEmpty = inbox.length === 0 && Object.keys(view.nodes.get(node)?.timers ?? {}).length === 0;
  return (
    <div class="part pending-events">
      <div class="pending-header">
        <h3>{text.waiting(name)}</h3>
        {inbox.length > messagesShown && <p class="hint">{text.count(inbox.length)}</p>}
      </div>
      <ul class={`pending-list ${paused ? 'paused' : ''}`}>
        <Timers node={node} />
        {inbox.slice(0, paused ? messagesShownPaused : messagesShown).map((flight) => (
          <QueuedMessage key={flight.id} flight={flight} />
        ))}
        {isEmpty && <li class="hint">{text.nothingPending}</li>}
      </ul>
      {paused && inbox.some((flight) => outOfOrderDisabledReason(stores, flight) !== null) && (
        <p class="hint">{actionErrorsText.value['not-first']}</p>
      )}
    </div>
  );
}

function QueuedMessage({ flight }: { readonly flight: TrackedMessage }) {
  const stores = useStores();
  const { info } = flight;
  const sender = stores.roster.nameOf(flight.from);
  const kind = getMessageName(stores, flight);
  const { ballot } = info.summary;
  const payload =
    typeof ballot === 'number'
      ? getRunProtocolText(stores.cluster).wording.epochLabel(ballot)
      : describePayload(info);
  const about = [sender, payload].filter((part) => part !== '').join(' · ');
  const inspect = inspectMessage(flight);
  return (
    <li class="pending-row">
      <button
        type="button"
        class="pending-item"
        title={inspect.label(stores)}
        onClick={() => performAction(inspect, stores)}
      >
        <span class="kind clip">{kind}</span>
        <span class="about clip">{about}</span>
      </button>
      {outOfOrderDisabledReason(stores, flight) === null && (
        <ActionButton action={stepMessage('deliver', flight)} />
      )}
    </li>
  );
}

/** Describes a message's payload. Returns an empty string for votes and responses, which carry no entries. */
function describePayload(info: MessageDisplayInfo): string {
  const { sequence, digest } = info.summary;
  // Show the sequence number and digest, so that users can spot a sender that equivocates.
  if (typeof sequence === 'number' && typeof digest === 'string')
    return `${formatNumber(sequence)}: ${digest.slice(0, digitsShown)}`;
  return info.kind === 'AppendEntries' || info.entries > 0 ? inspectorText.value.carries(info.entries) : '';
}

/** Lists a node's timers with their remaining cluster time. */
function Timers(props: { readonly node: string }) {
  const { cluster, viewStore } = useStores();
  usePeriodicRerender(200);
  const labels = getRunProtocolText(cluster).timers;
  const timers = Object.entries(viewStore.panels.value.nodes.get(props.node)?.timers ?? {});
  const nowMs = viewStore.displayedClusterMs();
  return (
    <>
      {timers.map(([name, timer]) => {
        const allMs = Math.max(1, timer.dueMs - timer.setMs);
        const leftMs = Math.min(allMs, Math.max(0, timer.dueMs - nowMs));
        return (
          <li class="pending-row" key={name}>
            <span class="pending-item running">
              <svg class="timer" viewBox="-10 -10 20 20" aria-hidden="true">
                <circle r="7" class="track" />
                <circle
                  r="7"
                  class="remaining"
                  pathLength="1"
                  stroke-dasharray={`${leftMs / allMs} 1`}
                  transform="rotate(-90)"
                />
              </svg>
              <span class="kind clip">{getOwn(labels, name) ?? name}</span>
              <span class="about clip">
                {inspectorText.value.left(commonText.value.ms(leftMs), commonText.value.ms(allMs))}
              </span>
            </span>
            <ActionButton action={fireTimer(props.node, name)} />
          </li>
        );
      })}
    </>
  );
}
