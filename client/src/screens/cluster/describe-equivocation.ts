import type { ReceivedProposal } from '../../model/narration/index.js';
import type { Stores } from '../../stores/index.js';
import { getRoomInfo } from '../../stores/room.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { quoteUserText } from '../../ui/redaction/redact.js';

/**
 * Returns a headline that describes the conflicting proposals that a leader sent to two nodes. It names the
 * leader only if it is publicly known to be Byzantine.
 */
export function describeEquivocation(
  stores: Stores<'cluster' | 'room' | 'roster'>,
  {
    node,
    proposals,
  }: { readonly node: string; readonly proposals: readonly [ReceivedProposal, ReceivedProposal] },
): { readonly text: string; readonly why: string } {
  const text = runStrings.value.narration;
  const [first, second] = proposals;
  const name = (id: string): string => markUpNodeName(stores.roster.nameOf(id));
  const quoteCommand = ({ command }: ReceivedProposal): string | null =>
    command === null ? null : quoteUserText(command.text);
  const byzantineName = isPubliclyKnown(stores, node) ? name(node) : null;
  return {
    text: text.equivocation(
      byzantineName,
      name(first.to),
      quoteCommand(first) ?? '',
      name(second.to),
      quoteCommand(second),
    ),
    // Naming the leader's duty would identify the Byzantine node.
    why: byzantineName === null ? text.equivocationUnnamedWhy : text.equivocationWhy,
  };
}

/**
 * Returns whether the room knows that this node is Byzantine, because it was revealed or was the answer to a
 * poll.
 */
function isPubliclyKnown({ cluster, room }: Stores<'cluster' | 'room'>, node: string): boolean {
  const question = getRoomInfo(room)?.poll;
  const isAnswer =
    question?.topic === 'who-is-byzantine' && question.choices[question.correctChoice ?? -1] === node;
  const byzantineNodes = cluster.byzantineNodes.value;
  return (
    isAnswer || byzantineNodes.some((byzantineNode) => byzantineNode.node === node && byzantineNode.revealed)
  );
}
