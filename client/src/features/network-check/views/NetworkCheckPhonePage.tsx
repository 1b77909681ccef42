import { Button } from '../../../ui/Button.js';
import {
  computePhoneVerdict,
  getNetworkCheckStatus,
  isBlockingFailure,
  networkCheckNames,
  type PhoneNetworkCheck,
} from '../index.js';
import { describeOutcome } from './check-text.js';
import { CheckSummary, StatusIcon } from './parts.js';
import { networkCheckText } from './text.js';
import './network-check.css';

/** Shows one phone's network check results, with advice. */
export function NetworkCheckPhonePage({ check }: { readonly check: PhoneNetworkCheck }) {
  const { phone: text, names, errors } = networkCheckText.value;
  const found = check.found.value;
  const verdict = computePhoneVerdict(found);
  // A finished result stays valid after the teacher closes the check, so ignore later errors.
  const error = verdict === null ? check.error.value : null;
  const [headline, advice] =
    verdict !== null
      ? [text.headlines[verdict.path], text.advice[verdict.advice]]
      : error !== null
        ? errors[error]
        : [text.checking, text.wait];
  const isOut = verdict?.path === 'out';
  return (
    <main class="check-phone">
      <CheckSummary headline={headline} advice={advice} isBad={isOut || error !== null} />
      {error === null && (
        <dl class="panel">
          {networkCheckNames.map((each) => (
            <div key={each}>
              <dt>
                <StatusIcon
                  mark={getNetworkCheckStatus(each, found)}
                  isFault={isBlockingFailure(each, found)}
                />
                {names[each]}
              </dt>
              <dd>{describeOutcome(each, found)[1]}</dd>
            </div>
          ))}
        </dl>
      )}
      <div class="buttons">
        <Button onClick={() => location.reload()}>{text.again}</Button>
        {error === 'no-check' && (
          <a class="button" href="?">
            {text.otherCode}
          </a>
        )}
        {check.number.value !== null && <p class="muted">{text.number(check.number.value)}</p>}
      </div>
    </main>
  );
}
