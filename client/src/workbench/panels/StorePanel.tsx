import { redact } from '../../ui/redaction/redact.js';
import { getNarratedRun, getRunProtocol } from '../run-protocol.js';
import { useStores } from '../stores/index.js';
import { UserText } from '../UserText.js';
import { panelsText } from './text.js';
import './panels.css';

/** Number of rows that each table shows, from its end. */
const maxRows = 50;

/** Lists in full what the cluster has stored, delivered or chosen. */
export function StorePanel() {
  const stores = useStores();
  const text = panelsText.value;
  const tables = getRunProtocol(stores.cluster)
    .listStored(getNarratedRun(stores))
    .filter(({ rows }) => rows.length > 0);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users need the focus to scroll it
    <section class="store-panel" aria-label={text.names.store} tabIndex={0}>
      {tables.length === 0 && <p class="muted">{text.empty}</p>}
      {tables.map(({ title, rows }) => (
        <table key={title}>
          <caption>{title}</caption>
          <tbody>
            {rows.slice(-maxRows).map(({ key, value, note }, i) => (
              <tr key={i}>
                <th scope="row">{redact(key)}</th>
                <td>
                  <UserText text={value} />
                </td>
                {note !== undefined && <td class="muted">{note}</td>}
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </section>
  );
}
