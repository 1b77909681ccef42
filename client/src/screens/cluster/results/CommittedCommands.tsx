import { epochColourIndex } from '../../../model/layout/diagram-style.js';
import { useStores } from '../../../stores/index.js';
import { elideCommonPrefix } from '../../../ui/abbreviate.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import { getRunProtocol, getRunText } from '../../run-protocol.js';
import { UserText } from '../../UserText.js';
import { narrationText } from '../headline/text.js';
import './results.css';

/** The number of recent commands to display. */
const maxShown = 12;

/** Lists the most recently committed commands in log order. */
export function CommittedCommands() {
  const { cluster, viewStore, roster } = useStores();
  const text = narrationText.value;
  const { committedSoFar } = getRunText(cluster).wording;
  const { committed } = viewStore.panels.value.narration;
  const inOrder = [...committed.values()].sort((a, b) => a.index - b.index).slice(-maxShown);
  const texts = inOrder.map((entry) => entry.text);
  return (
    <section class="committed-commands" aria-label={committedSoFar}>
      <h3>
        {committedSoFar} {committed.size > 0 && <small>{text.commandCount(committed.size)}</small>}
      </h3>
      {inOrder.length === 0 ? (
        <p class="empty">{text.nothingCommitted}</p>
      ) : (
        <ul class="command-list">
          {inOrder.map((entry, place) => (
            <li
              key={entry.index}
              style={{
                order: -place,
                '--epoch': getEpochColourCssVar(
                  epochColourIndex(getRunProtocol(cluster).diagram, entry.epoch),
                ),
              }}
            >
              <strong title={redact(entry.text)}>
                <UserText text={entry.text} short={elideCommonPrefix(entry.text, texts)} isRepeat />
              </strong>{' '}
              <small>{roster.nameOf(entry.author)}</small>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
