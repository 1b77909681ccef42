import { DecidedValues } from '../../../activities/lab/common/DecidedValues.js';
import type { RoundViewProps } from '../../../activities/lab/lab.js';
import { type RaftFacts, text } from './text.js';

/** Draws every node's committed commands, and labels the old and the new leader. */
export function Logs(props: RoundViewProps<RaftFacts>) {
  return <DecidedValues {...props} kind="committed" roles={getRoles(props.facts)} />;
}

/** Draws the logs with the old leader's overwritten entry. */
export function LogsWithLostEntry(props: RoundViewProps<RaftFacts>) {
  const { facts } = props;
  return (
    <DecidedValues
      {...props}
      kind="committed"
      roles={getRoles(facts)}
      overwritten={{ node: facts.oldLeader, value: facts.tea }}
    />
  );
}

function getRoles({ oldLeader, leader }: RaftFacts) {
  return { [oldLeader]: text.value.oldLeader, [leader]: text.value.leader };
}
