import { isProtocolName } from '@quorate/shared/manifest';
import type { ClusterAction, ClusterBranch } from '../../cluster/cluster.js';
import { getProtocolName } from '../../protocols/registry.js';
import { faultsText } from '../../screens/cluster/inspector/text.js';
import { getRunText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import type { Roster } from '../../stores/roster.js';
import { redact } from '../../ui/redaction/redact.js';
import { branchesText } from './text.js';

const maxLabelLength = 24;

/**
 * Returns the label of a playground branch: the user action that it added to, or omitted from, its parent's
 * history.
 */
export function getBranchLabel(
  stores: Stores<'cluster' | 'roster'>,
  { change, from }: ClusterBranch,
): string {
  const text = branchesText.value;
  if (from === null) return text.first;
  if (change === null) return text.another;
  const description = describeAction(stores, change);
  return change.isLeftOut ? text.leftOut(description) : description;
}

/** Returns a short description of a user's action in the playground. */
export function describeAction(
  stores: Stores<'cluster' | 'roster'>,
  { action, args: [first, second] }: ClusterAction,
): string {
  const { roster } = stores;
  const text = branchesText.value.actions;
  const name = (id: unknown): string => roster.nameOf(typeof id === 'string' ? id : (roster.self?.id ?? ''));
  switch (action) {
    case 'crash':
    case 'restart':
      return text[action](name(first));
    case 'transferLeadership':
      return text.leads(name(first));
    case 'byzantine.add':
      // Do not name the node, because it may have been chosen secretly for the learner to find.
      return text.byzantine;
    case 'clearFaults':
      return text.clearFaults;
    case 'faults.remove':
    case 'faults.clear':
      return text.noFault;
    case 'start': {
      // The action may come from a link, so the name is not trusted.
      const protocol = String(fieldOf(first, 'protocol'));
      return text.starts(isProtocolName(protocol) ? getProtocolName(protocol) : protocol);
    }
    case 'step':
      return describeStep(stores, first) ?? text.other;
    case 'faults.add':
    case 'faults.set':
      return describeFault(roster, Array.isArray(first) ? first[0] : first) ?? text.other;
    case 'broadcast':
    case 'propose':
    case 'submit':
    case 'submitAt':
      return describeValue(action === 'submitAt' ? second : first) ?? text.other;
    default:
      return text.other;
  }
}

function describeStep({ cluster, roster }: Stores<'cluster' | 'roster'>, step: unknown): string | null {
  const text = branchesText.value.actions;
  const node = roster.nameOf(String(fieldOf(step, 'node')));
  if (fieldOf(step, 'fire') !== undefined) return text.fire(node);
  const how = (['deliver', 'lose'] as const).find((each) => fieldOf(step, each) !== undefined);
  if (how === undefined) return null;
  // A message id starts with the id of its sender.
  const [from = ''] = String(fieldOf(step, how)).split(':');
  const kind = fieldOf(step, 'kind');
  const message =
    typeof kind === 'string'
      ? (getRunText(cluster).messageNames?.[kind] ?? kind.slice(0, maxLabelLength))
      : text.message;
  return text[how](message, roster.nameOf(from), node);
}

function describeFault(roster: Roster, fault: unknown): string | null {
  const kind = fieldOf(fault, 'kind');
  const { marks } = faultsText.value;
  if (kind !== 'cut' && kind !== 'delay' && kind !== 'drop') return null;
  const ends = [fieldOf(fault, 'from'), fieldOf(fault, 'to')];
  const names = roster.tabs.filter(({ id }) => ends.includes(id)).map(({ id }) => roster.nameOf(id));
  return names.length === 0 ? marks[kind] : `${marks[kind]}: ${names.join(', ')}`;
}

function describeValue(given: unknown): string | null {
  const value = typeof given === 'object' ? (fieldOf(given, 'value') ?? fieldOf(given, 'path')) : given;
  return typeof value === 'string' || typeof value === 'number'
    ? `“${redact(String(value)).slice(0, maxLabelLength)}”`
    : null;
}

/** Reads a field from an untrusted value. Actions are decoded from the URL, which can contain anything. */
function fieldOf(given: unknown, field: string): unknown {
  return typeof given === 'object' && given !== null ? Reflect.get(given, field) : undefined;
}
