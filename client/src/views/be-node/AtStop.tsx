import type { Stop } from '../../be-node/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { Sentence } from '../parts/Sentence.js';
import { LogTable } from './LogTable.js';
import { sayAnswer, sayAsked, sayChoices, sayKnown, sayRule, sayWhy } from './say.js';

type Props = {
  readonly stop: Stop;
  readonly isFirst: boolean;
  /** The learner's answer, or null if there is none yet. */
  readonly given: Stop['answer'] | null;
  readonly give: (answer: Stop['answer']) => void;
  readonly goOn: () => void;
};

/** One step of the quiz: an incoming message, the node's current state and the possible responses. */
export function AtStop({ stop, isFirst, given, give, goOn }: Props) {
  const text = runStrings.value.beNode;
  const own = text[stop.protocol];
  return (
    <>
      {isFirst && <p class="soft">{own.task}</p>}
      <h1>
        <Sentence text={sayAsked(stop)} />
      </h1>
      <p>
        <Sentence text={sayKnown(stop)} />
      </p>
      {stop.protocol === 'raft' && <LogTable stop={stop} />}
      <div class="be-node-choices">
        {Object.entries(sayChoices(stop)).map(([choice, said]) => (
          <Button
            key={choice}
            pressed={given === choice}
            off={given === null ? null : text.answered}
            onClick={() => give(choice)}
          >
            <span>
              <Sentence text={said} />
            </span>
          </Button>
        ))}
      </div>
      <div class="be-node-verdict" role="status">
        {given !== null && (
          <>
            <p class="said">{sayAnswer(stop, given === stop.answer)}</p>
            <p>
              <Sentence text={sayWhy(stop)} />
            </p>
            <p class="soft">{sayRule(stop)}</p>
          </>
        )}
      </div>
      {given !== null && (
        <Button kind="main" onClick={goOn}>
          {text.next}
        </Button>
      )}
      <details class="be-node-words" open={isFirst}>
        <summary>{own.words}</summary>
        {own.glossary.map((line) => (
          <p key={line}>{line}</p>
        ))}
      </details>
    </>
  );
}
