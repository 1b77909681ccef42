import type { RaftStop } from '../../be-node/index.js';
import { runStrings } from '../../strings/index.js';
import { Sentence } from '../parts/Sentence.js';
import { reignVar } from '../theme.js';
import { nameOf } from './say.js';

const columnsMax = 5;

/**
 * A table that aligns the learner's log, index by index, with the part of the sender's log that the message
 * describes.
 */
export function LogTable({ stop: { known, asked } }: { readonly stop: RaftStop }) {
  const { you, raft: text } = runStrings.value.beNode;
  const { last, entries, wants } = asked;
  const end = Math.max(known.log.at(-1)?.index ?? 0, last.index + entries.length);
  const columns = Array.from({ length: Math.min(columnsMax, end) }, (_, i) => end - i).reverse();
  const theirs = (index: number) => {
    if (index === last.index) return <Cell term={last.term} word={wants === 'vote' ? text.end : '…'} />;
    const entry = entries.find((each) => each.index === index);
    if (entry !== undefined) return <Cell {...entry} isNew />;
    return index < last.index ? <span class="log-unseen">…</span> : null;
  };
  return (
    <table class="be-node-logs">
      <caption class="unseen">{text.logs}</caption>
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
            <Sentence text={nameOf(asked.from)} />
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
  word,
  isNew = false,
}: Pick<RaftStop['asked']['entries'][number], 'term' | 'word'> & { readonly isNew?: boolean }) {
  const text = runStrings.value.beNode.raft;
  return (
    <span class={isNew ? 'log-entry new' : 'log-entry'} style={{ '--reign': reignVar(term) }}>
      {word ?? <i>{text.newLeader}</i>}
      <small>{text.term(term)}</small>
    </span>
  );
}
