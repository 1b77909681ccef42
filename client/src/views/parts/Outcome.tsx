import { type Ballots, progressOf } from '../../story/index.js';
import { isolated, runStrings } from '../../strings/index.js';
import { written } from '../cover/written.js';
import { useScreen } from '../screen.js';
import { Sentence } from './Sentence.js';

/** Describes in one sentence how close Paxos is to choosing a value, according to the nodes' reports. */
export function Outcome(props: { readonly told: readonly Ballots[] }) {
  const screen = useScreen();
  return <Sentence text={outcomeOf(props.told, (id) => isolated(screen.nameOf(id)))} />;
}

function outcomeOf(told: readonly Ballots[], name: (id: string) => string): string {
  const text = runStrings.value.ballots;
  const progress = progressOf(told);
  switch (progress.kind) {
    case 'nothing':
      return text.nothing;
    case 'accepted': {
      const { value, votes, ballot, isAgain } = progress;
      const quorum = Math.max(...told.map((node) => node.quorum));
      if (votes >= quorum) return text.unknown(written(value.text), votes, ballot);
      return (isAgain ? text.again : text.progress)(written(value.text), votes, quorum, ballot);
    }
    case 'chosen': {
      const [one, other] = progress.values;
      if (one !== undefined && other !== undefined) return text.two(written(one.text), written(other.text));
      return one === undefined
        ? ''
        : text.isChosen(written(one.text), name(one.by), progress.known, told.length);
    }
  }
}
