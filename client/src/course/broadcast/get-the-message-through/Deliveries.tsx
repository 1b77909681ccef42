import { DecidedValues } from '../../../activities/lab/common/DecidedValues.js';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { type BroadcastFacts, text } from './text.js';

/** Draws every node's deliveries, and labels the senders and the nodes that received a copy from the sender. */
export function Deliveries(props: RoundViewProps<BroadcastFacts>) {
  const { sender, otherSender, reached = [] } = props.facts;
  const roles = {
    ...Object.fromEntries(reached.map((node) => [node, text.value.reached])),
    [sender]: text.value.sender,
    [otherSender]: text.value.sender,
  };
  return <DecidedValues {...props} kind="delivered" roles={roles} />;
}
