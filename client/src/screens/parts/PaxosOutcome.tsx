import { computePaxosProgress, type PaxosNodeState } from '../../model/narration/index.js';
import { useRoster } from '../../stores/index.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';

/** Describes in one sentence how close Paxos is to choosing a value, according to the nodes' reports. */
export function PaxosOutcome(props: { readonly nodeStates: readonly PaxosNodeState[] }) {
  const roster = useRoster();
  return <Sentence text={outcomeOf(props.nodeStates, (id) => markUpNodeName(roster.nameOf(id)))} />;
}

function outcomeOf(nodeStates: readonly PaxosNodeState[], name: (id: string) => string): string {
  const text = runStrings.value.ballots;
  const progress = computePaxosProgress(nodeStates);
  switch (progress.kind) {
    case 'nothing':
      return text.nothing;
    case 'accepted': {
      const { value, votes, ballot, isReproposed } = progress;
      const quorum = Math.max(...nodeStates.map((node) => node.quorum));
      if (votes >= quorum) return text.notLearned(redact(value.text), votes, ballot);
      return (isReproposed ? text.again : text.progress)(redact(value.text), votes, quorum, ballot);
    }
    case 'chosen': {
      const [one, other] = progress.values;
      if (one !== undefined && other !== undefined)
        return text.conflict(redact(one.text), redact(other.text));
      return one === undefined
        ? ''
        : text.isChosen(redact(one.text), name(one.by), progress.learnerCount, nodeStates.length);
    }
  }
}
