import { formatValueText } from '@quorate/shared/store';
import type { CommandResult } from '../../api/types.js';
import { getCommandWaitReason } from '../../api/wait-reason.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import { summarizeCommand } from '../../cluster/state/narration/command-entry.js';
import type { NarratedRun, Report } from '../../protocols/protocol-view.js';
import { quoteUserText } from '../../ui/redaction/redact.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { SentCommand, SentMessage } from '../stores/commands.js';
import type { Stores } from '../stores/index.js';
import { ownCommandText } from './text.js';

type Sent = SentCommand | SentMessage;

const noticeableTimeoutScale = 2;

/** Reports what only this tab knows about its latest command: that it waits, has failed or has a result. */
export function reportOwnCommand(stores: Stores, run: NarratedRun): Report | null {
  const { commands, viewStore } = stores;
  const all = [commands.visibleLastMessage ?? [], commands.sent.value].flat();
  const [sent] = all.sort((a, b) => b.changedMs - a.changedMs);
  if (sent === undefined || viewStore.past.shown.value !== null) return null;
  const obstacle = sent.outcome.type === 'waiting' ? describeObstacle(stores, run, sent) : null;
  const text = obstacle ?? describeOutcome(stores, run, sent);
  return text === null ? null : { text, why: '', seenMs: sent.changedMs, isOngoing: obstacle !== null };
}

function describeObstacle({ cluster, roster }: Stores, run: NarratedRun, sent: Sent): string | null {
  const reason = getCommandWaitReason(cluster.status.value, roster.tabs, cluster.faults.value);
  const { nodes, leader } = cluster.status.value;
  // A node without a server has no summary.
  const scale = (nodes[run.self ?? ''] ?? nodes[leader ?? ''])?.timeoutScale ?? 1;
  if (reason === 'on-its-way' && scale >= noticeableTimeoutScale)
    return ownCommandText.value.slowNetwork(quoteUserText(sent.text), Math.round(scale));
  if (reason === 'on-its-way' || reason === 'paused') return null;
  return ownCommandText.value.waiting[reason](quoteUserText(sent.text), run.text.wording.leader);
}

/** Returns null if the protocol's own report says enough. */
function describeOutcome({ cluster }: Stores, run: NarratedRun, sent: Sent): string | null {
  const text = ownCommandText.value;
  const { outcome } = sent;
  const command = quoteUserText(sent.text);
  switch (outcome.type) {
    case 'waiting':
      if (isAppended(run, sent)) return null;
      return cluster.status.value.paused ? text.paused(command) : text.submitted(command);
    case 'sent':
      return getProtocolKind(cluster) === 'custom' ? text.submitted(command) : null;
    case 'error':
      return text.failed(command, outcome.message);
    case 'result':
      return describeResult(command, outcome.result);
    case 'chosen': {
      const value = formatValueText(outcome.choice.value);
      const by = markUpNodeName(run.nameOf(outcome.choice.by));
      return value === sent.text ? text.chosen(command) : text.notChosen(command, by, quoteUserText(value));
    }
  }
}

function isAppended({ state: { narration }, self }: NarratedRun, sent: Sent): boolean {
  return [...narration.uncommitted.values()].some(
    ({ author, text }) => author === self && text === summarizeCommand(sent.text),
  );
}

function describeResult(command: string, result: CommandResult): string | null {
  const text = ownCommandText.value;
  if (!result.ok)
    return result.reason === 'quota-exceeded' || result.reason === 'full'
      ? text.noSpace[result.reason]
      : text.mismatch(quoteUserText(formatValueText(result.value)));
  switch (result.op) {
    case 'get':
      return result.version === 0
        ? text.notFound(command)
        : text.returned(command, quoteUserText(formatValueText(result.value)));
    case 'list':
      return result.paths.length === 0
        ? text.notFound(command)
        : text.returned(command, quoteUserText(result.paths.join(', ') + (result.hasMore ? ', …' : '')));
    case 'sync':
      return text.upToDate;
    case 'delete':
      return result.existed ? null : text.notFound(command);
    default:
      return null;
  }
}
