import { formatBrowserName } from '../../../screens/lobby/tab-text.js';
import {
  computePhoneVerdict,
  getNetworkCheckStatus,
  isBlockingFailure,
  networkCheckNames,
  type PhoneStatus,
} from '../index.js';
import { describeOutcome } from './check-text.js';
import { StatusIcon } from './parts.js';
import { networkCheckText } from './text.js';
import './network-check.css';

/**
 * The checks that get a column in the table. The check that the page loads is omitted, because every listed
 * phone has passed it.
 */
const columns = networkCheckNames.filter((check) => check !== 'page');

/** A table of every phone's network check results, with the phones that cannot take part first. */
export function PhoneResultsTable({ phones }: { readonly phones: readonly PhoneStatus[] }) {
  const { host: text, names } = networkCheckText.value;
  const isOut = (phone: PhoneStatus): number => Number(computePhoneVerdict(phone.found)?.path === 'out');
  return (
    <div class="panel">
      <table class="check-table" aria-label={text.list}>
        <thead>
          <tr>
            <th scope="col">{text.device}</th>
            {columns.map((check) => (
              <th key={check} scope="col">
                {names[check]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {phones
            .toSorted((a, b) => isOut(b) - isOut(a))
            .map((phone) => (
              <Row key={phone.number} phone={phone} />
            ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({ phone }: { readonly phone: PhoneStatus }) {
  const { host: text, names, trying } = networkCheckText.value;
  const { found, isHere } = phone;
  const verdict = computePhoneVerdict(found);
  return (
    <tr class={verdict?.path === 'out' ? 'out' : ''}>
      <th scope="row">
        {phone.number}. {formatBrowserName(phone)}
        <small>{verdict !== null ? text.ways[verdict.path] : isHere ? trying : text.left}</small>
      </th>
      {columns.map((check) => {
        const mark = getNetworkCheckStatus(check, found);
        const isLeft = mark === 'trying' && !isHere;
        return (
          <td key={check} data-name={names[check]}>
            <StatusIcon mark={isLeft ? 'none' : mark} isFault={isBlockingFailure(check, found)} />
            {!isLeft && describeOutcome(check, found)[0]}
          </td>
        );
      })}
    </tr>
  );
}
