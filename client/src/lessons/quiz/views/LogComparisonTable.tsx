import { Sentence } from '../../../ui/Sentence.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { RaftQuestion } from '../index.js';
import { quizText } from '../text.js';
import { quizNodeName } from './quiz-text.js';
import './quiz.css';

const maxColumns = 5;

/**
 * A table for a Raft quiz question that compares two logs, index by index. One is the log of the student's
 * node. The other is the sender's log, as far as the incoming message reveals it.
 */
export function LogComparisonTable({ stop: { known, asked } }: { readonly stop: RaftQuestion }) {
  const { you, raft: text } = quizText.value;
  const { last, entries, wants } = asked;
  const end = Math.max(known.log.at(-1)?.index ?? 0, last.index + entries.length);
  const columns = Array.from({ length: Math.min(maxColumns, end) }, (_, i) => end - i).reverse();
  const theirs = (index: number) => {
    if (index === last.index) return <Cell term={last.term} value={wants === 'vote' ? text.end : '…'} />;
    const entry = entries.find((each) => each.index === index);
    if (entry !== undefined) return <Cell {...entry} isNew />;
    return index < last.index ? <span class="log-unseen">…</span> : null;
  };
  return (
    <table class="quiz-logs">
      <caption class="visually-hidden">{text.logs}</caption>
      <thead>
        <tr>
          <th scope="col">{text.entry}</th>
          {columns.map((index) => (
            <th key={index} scope="col">
              {index}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{you}</th>
          {columns.map((index) => {
            const entry = known.log.find((each) => each.index === index);
            return <td key={index}>{entry !== undefined && <Cell {...entry} />}</td>;
          })}
        </tr>
        <tr>
          <th scope="row">
            <Sentence text={quizNodeName(asked.from)} />
          </th>
          {columns.map((index) => (
            <td key={index}>{theirs(index)}</td>
          ))}
        </tr>
      </tbody>
    </table>
  );
}

function Cell({
  term,
  value,
  isNew = false,
}: Pick<RaftQuestion['asked']['entries'][number], 'term' | 'value'> & { readonly isNew?: boolean }) {
  const text = quizText.value.raft;
  return (
    <span class={isNew ? 'log-entry new' : 'log-entry'} style={{ '--epoch': getEpochColourCssVar(term) }}>
      {value ?? <i>{text.newLeader}</i>}
      <small>{text.term(term)}</small>
    </span>
  );
}
