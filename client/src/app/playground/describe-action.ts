import { tryDecodeOperation } from '@quorate/protocols/commands';
import { clipText, getOwn } from '@quorate/protocols/core';
import { decodePayloadForDisplay } from '@quorate/protocols/encoding';
import { affectsLink, anyNodeWildcard, type FaultWithId } from '@quorate/runtime/faults';
import { formatCommandForDisplay, formatValueText } from '@quorate/runtime/store';
import type { SimulationAction } from '@quorate/simulator';
import type { Json } from '../../api/types.js';
import { type Cluster, type ClusterBranch, getProtocolKind } from '../../cluster/cluster.js';
import { groupFaultsForDisplay, type LinkFaultListItem } from '../../cluster/state/faults/fault-lines.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import { redact } from '../../ui/redaction/redact.js';
import { containDirection } from '../../ui/text/direction.js';
import { getQuorumConfig, getRunProtocolText } from '../../workbench/run-protocol.js';
import type { Stores } from '../../workbench/stores/index.js';
import type { Roster } from '../../workbench/stores/roster.js';
import { branchesText } from './text.js';

const maxLabelLength = 24;
/** Maximum number of different faults that one description names. More are given as a count. */
const maxListedFaults = 2;

/**
 * Returns the label of a playground branch: the user action that it added to, or omitted from, its parent's
 * history.
 */
export function getBranchLabel(
  stores: Stores<'cluster' | 'roster' | 'viewStore'>,
  { change, from }: ClusterBranch,
): string {
  const text = branchesText.value;
  if (from === null) return text.first;
  if (change === null) return text.another;
  const description = describeAction(stores, change.action);
  return change.isLeftOut ? text.leftOut(description) : description;
}

/** Returns a short description of a user's action in the playground. */
export function describeAction(
  stores: Stores<'cluster' | 'roster' | 'viewStore'>,
  action: SimulationAction,
): string {
  const { cluster, roster } = stores;
  const text = branchesText.value.actions;
  switch (action.type) {
    case 'crash':
    case 'restart':
    case 'restartWithEmptyDisk':
      return text[action.type](roster.nameOf(action.node));
    case 'transferLeadership':
      return text.leads(roster.nameOf(action.to));
    case 'choose':
      return text.choose(roster.nameOf(action.node), roster.nameOf(action.choice.to));
    case 'play':
      return text.play(roster.nameOf(action.node));
    case 'dealRoles':
    case 'addByzantine':
      // Do not name the node, because it may have been chosen secretly for the learner to find.
      return text.byzantine;
    case 'removeByzantine':
      return text.correctAgain;
    case 'reveal':
      return text.reveal(roster.nameOf(action.node));
    case 'reconfigure':
      return text.voters(action.voters.map((node) => roster.nameOf(node)));
    case 'clearFaults':
    case 'stop':
      return text[action.type];
    case 'removeFaults':
      return text.noFault;
    case 'addFaults':
    case 'setFaults':
      return describeFaults(stores, action.faults);
    case 'step':
      return describeStep(stores, action);
    case 'propose':
    case 'read':
      return text.submit(roster.nameOf(action.node), describeRequest(cluster, action.operation));
    default:
      return text.other;
  }
}

function describeStep(
  { cluster, roster }: Stores<'cluster' | 'roster' | 'viewStore'>,
  { node, step, messageKind }: Extract<SimulationAction, { type: 'step' }>,
): string {
  const text = branchesText.value.actions;
  if (step.kind === 'fire') return text.fire(roster.nameOf(node));
  // A message id starts with the id of its sender.
  const [from = ''] = step.message.split(':');
  const message =
    messageKind === undefined
      ? text.message
      : (getOwn(getRunProtocolText(cluster).messageNames, messageKind) ??
        clipText(messageKind, maxLabelLength));
  return text[step.kind](message, roster.nameOf(from), roster.nameOf(node));
}

/** Describes all the faults that one action injects. */
function describeFaults(
  stores: Stores<'cluster' | 'roster' | 'viewStore'>,
  faults: readonly FaultWithId[],
): string {
  const { roster } = stores;
  const text = branchesText.value.actions;
  if (faults.length === 0) return text.noFaults;
  const cuts = faults.filter(({ fault }) => fault.kind === 'cut');
  const partition = describePartitionBy(stores, cuts);
  // A partition also cuts the links of clients, which are not worth listing.
  const rest = partition === null ? faults : faults.filter((each) => !cuts.includes(each));
  const lines = groupFaultsForDisplay(rest.map((each) => ({ ...each, affectedCount: 0 })));
  if (lines.length > maxListedFaults) return text.manyFaults(faults.length);
  const clauses = lines.map((line) =>
    'from' in line ? describeLinkFault(roster, line) : text.clock(roster.nameOf(line.fault.node)),
  );
  return [...(partition === null ? [] : [partition]), ...clauses].join('; ');
}

/** Describes the partition that these link cuts create, or returns null if the voters remain connected. */
function describePartitionBy(
  stores: Stores<'cluster' | 'roster' | 'viewStore'>,
  cuts: readonly FaultWithId[],
): string | null {
  const text = branchesText.value.actions;
  const { voters } = getQuorumConfig(stores);
  const links = voters
    .flatMap((from) => voters.map((to): [string, string] => [from, to]))
    .filter(([from, to]) => from !== to && cuts.some(({ fault }) => affectsLink(fault, from, to)));
  const shape = classifyPartition(links, voters);
  if (shape.kind === 'split') return text.split(shape.count);
  return shape.kind === 'minority' ? text.isolated(shape.nodes.map((id) => stores.roster.nameOf(id))) : null;
}

function describeLinkFault(roster: Roster, { fault, from, to, isBidirectional }: LinkFaultListItem): string {
  const text = branchesText.value.actions;
  const names = (ids: readonly string[]): readonly string[] =>
    ids.map((id) => (id === anyNodeWildcard ? text.anyNode : roster.nameOf(id)));
  const messages = text[isBidirectional ? 'between' : 'fromTo'](names(from), names(to));
  const percent = fault.kind === 'cut' ? 100 : Math.round(fault.rate * 100);
  return text.linkFaults[fault.kind](percent < 100 ? text.share(percent, messages) : messages);
}

function describeRequest(cluster: Cluster, operation: Uint8Array): string {
  const command = getProtocolKind(cluster) === 'log' ? tryDecodeOperation(operation) : null;
  const text =
    command === null
      ? formatValueText(decodePayloadForDisplay(operation, maxLabelLength) as Json)
      : formatCommandForDisplay(command);
  return `“${containDirection(clipText(redact(text), maxLabelLength))}”`;
}
