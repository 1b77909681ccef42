import { useEffect, useState } from 'preact/hooks';
import type { Stop } from '../../be-node/index.js';
import { runStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { AtStop } from './AtStop.js';
import { Result } from './Result.js';

type Props = {
  readonly play: (show: (stops: readonly Stop[]) => void) => void;
  /** The answers given so far, one per step. */
  readonly answers: readonly Stop['answer'][];
  readonly give: (answer: Stop['answer']) => void;
  readonly playNext: () => void;
};

/** Leads the learner through the steps of a quiz and then shows the result. */
export function Run({ play, answers, give, playNext }: Props) {
  const text = runStrings.value.beNode;
  const [stops, setStops] = useState<readonly Stop[]>([]);
  const [at, setAt] = useState(answers.length);
  useEffect(() => play(setStops), []);
  const stop = stops[at];
  if (stops.length === 0)
    return (
      <main class="be-node">
        <p class="soft" role="status">
          {text.plays}
        </p>
      </main>
    );
  return (
    <main class="be-node">
      <ol class="be-node-way" aria-label={text.stop(Math.min(at + 1, stops.length), stops.length)}>
        {stops.map(({ answer }, i) => {
          const given = answers[i];
          const isRight = given === answer;
          return (
            <li
              key={i}
              class={given === undefined ? '' : isRight ? 'right' : 'wrong'}
              aria-current={i === at}
            >
              {given === undefined ? i + 1 : isRight ? '✓' : '✗'}
            </li>
          );
        })}
      </ol>
      {stop === undefined ? (
        <Result stops={stops} answers={answers}>
          <Button kind="main" onClick={playNext}>
            {text.again}
          </Button>
        </Result>
      ) : (
        <AtStop
          key={at}
          stop={stop}
          isFirst={at === 0}
          given={answers[at] ?? null}
          give={give}
          goOn={() => {
            setAt(at + 1);
            scrollTo(0, 0);
          }}
        />
      )}
    </main>
  );
}
