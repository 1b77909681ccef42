import type { ComponentChildren } from 'preact';
import type { Stop } from '../../be-node/index.js';
import { runStrings } from '../../strings/index.js';
import { protocolName } from '../parts/protocol-names.js';
import { Sentence } from '../parts/Sentence.js';
import { sayAnswer, sayAsked, sayRule, sayWhy } from './say.js';

type Props = {
  readonly stops: readonly Stop[];
  readonly answers: readonly Stop['answer'][];
  readonly children: ComponentChildren;
};

/** Shows the quiz score and the protocol rules to revise for each wrong answer. */
export function Result({ stops, answers, children }: Props) {
  const text = runStrings.value.beNode;
  const wrong = stops.filter(({ answer }, i) => answers[i] !== answer);
  const rules = [...new Set(wrong.map(sayRule))];
  const name = protocolName(stops[0]?.protocol ?? '');
  return (
    <>
      <h1>{text.result(stops.length - wrong.length, stops.length, name)}</h1>
      {rules.length > 0 && <p>{text.readAgain}</p>}
      {rules.map((rule) => (
        <section key={rule} class="be-node-rule">
          <h2>{rule}</h2>
          {wrong
            .filter((stop) => sayRule(stop) === rule)
            .map((stop) => (
              <p key={stop.scene}>
                <Sentence text={`${sayAsked(stop)} ${sayAnswer(stop, false)} ${sayWhy(stop)}`} />
              </p>
            ))}
        </section>
      ))}
      <div class="buttons">{children}</div>
    </>
  );
}
