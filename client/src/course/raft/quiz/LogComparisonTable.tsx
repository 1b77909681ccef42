import { Sentence } from '../../../ui/Sentence.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { Entry, RaftSituation } from './situation.js';
import { text as raftText } from './text.js';
import './log-comparison.css';

const maxColumns = 5;

/**
 * A table for a Raft quiz question that compares two logs, index by index. One is the log of the learner's
 * node. The other is the sender's log, as far as the incoming message reveals it.
 */
export function LogComparisonTable({ from, request, log }: RaftSituation) {
  const text = raftText.value.table;
  const { last, entries } = request;
  const end = Math.max(log.at(-1)?.index ?? 0, last.index + entries.length);
  const columns = Array.from({ length: Math.min(maxColumns, end) }, (_, i) => end - i).reverse();
  const theirs = (index: number) => {
    if (index === last.index) return <Cell term={last.term} value="…" />;
    const entry = entries.find((each) => each.index === index);
    if (entry !== undefined) return <Cell {...entry} isNew />;
    return index < last.index ? <span class="muted">…</span> : null;
  };
  return (
    <table class="quiz-logs">
      <caption class="visually-hidden">{text.caption}</caption>
      <thead>
        <tr>
          <th scope="col">{text.index}</th>
          {columns.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{text.you}</th>
          {columns.map((index) => {
            const entry = log.find((each) => each.index === index);
            return <td key={index}>{entry !== undefined && <Cell {...entry} />}</td>;
          })}
        </tr>
        <tr>
          <th scope="row">
            <Sentence text={from} />
          </th>
          {columns.map((index) => (
            <td key={index}>{theirs(index)}</td>
          ))}
        </tr>
      </tbody>
    </table>
  );
}

function Cell({ term, value, isNew = false }: Pick<Entry, 'term' | 'value'> & { readonly isNew?: boolean }) {
  const text = raftText.value.table;
  return (
    <span class={isNew ? 'log-entry new' : 'log-entry'} style={{ '--epoch': getEpochColourCssVar(term) }}>
      {value ?? <i>{text.noOp}</i>}
      <small>{text.term(term)}</small>
    </span>
  );
}
