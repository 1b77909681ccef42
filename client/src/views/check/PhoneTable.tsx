import { checks, isFault, markOf, type Phone, verdictOf } from '../../check/index.js';
import { checkStrings } from '../../strings/index.js';
import { browserText } from '../parts/tab-words.js';
import { Glyph } from './parts.js';
import { sayOutcome } from './say.js';

/** The table's columns. The page check is omitted, because every listed phone has loaded the page. */
const columns = checks.filter((check) => check !== 'page');

/** A table of every phone's network check results, with the phones that cannot take part first. */
export function PhoneTable({ phones }: { readonly phones: readonly Phone[] }) {
  const { host: text, names } = checkStrings.value;
  const isOut = (phone: Phone): number => Number(verdictOf(phone.found)?.way === 'out');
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

function Row({ phone }: { readonly phone: Phone }) {
  const { host: text, names, trying } = checkStrings.value;
  const { found, isHere } = phone;
  const verdict = verdictOf(found);
  return (
    <tr class={verdict?.way === 'out' ? 'out' : ''}>
      <th scope="row">
        {phone.number}. {browserText(phone)}
        <small>{verdict !== null ? text.ways[verdict.way] : isHere ? trying : text.left}</small>
      </th>
      {columns.map((check) => {
        const mark = markOf(check, found);
        const isLeft = mark === 'trying' && !isHere;
        return (
          <td key={check} data-name={names[check]}>
            <Glyph mark={isLeft ? 'none' : mark} isFault={isFault(check, found)} />
            {!isLeft && sayOutcome(check, found)[0]}
          </td>
        );
      })}
    </tr>
  );
}
