import { checks, isFault, markOf, type PhoneCheck, verdictOf } from '../../check/index.js';
import { checkStrings } from '../../strings/index.js';
import { Button } from '../parts/Button.js';
import { Answer, Glyph } from './parts.js';
import { sayOutcome } from './say.js';

/** Shows one phone's network check results, with advice. */
export function PhonePage({ check }: { readonly check: PhoneCheck }) {
  const { phone: text, names, troubles } = checkStrings.value;
  const found = check.found.value;
  const verdict = verdictOf(found);
  // A finished result stays valid after the teacher closes the check, so ignore later errors.
  const trouble = verdict === null ? check.trouble.value : null;
  const [headline, advice] =
    verdict !== null
      ? [text.headlines[verdict.way], text.advice[verdict.advice]]
      : trouble !== null
        ? troubles[trouble]
        : [text.checking, text.wait];
  const isOut = verdict?.way === 'out';
  return (
    <main class="check-phone">
      <Answer headline={headline} advice={advice} isBad={isOut || trouble !== null} />
      {trouble === null && (
        <dl class="panel">
          {checks.map((each) => (
            <div key={each}>
              <dt>
                <Glyph mark={markOf(each, found)} isFault={isFault(each, found)} />
                {names[each]}
              </dt>
              <dd>{sayOutcome(each, found)[1]}</dd>
            </div>
          ))}
        </dl>
      )}
      <div class="buttons">
        <Button onClick={() => location.reload()}>{text.again}</Button>
        {trouble === 'no-check' && (
          <a class="button" href="?">
            {text.otherCode}
          </a>
        )}
        {check.number.value !== null && <p class="soft">{text.number(check.number.value)}</p>}
      </div>
    </main>
  );
}
