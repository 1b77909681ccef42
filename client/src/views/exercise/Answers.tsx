import { runStrings } from '../../strings/index.js';
import type { AnswersDesk, HandedIn } from '../app.js';

/** For teachers: what came back, as a table in which each answer can be played. */
export function Answers({
  lab,
  answers,
}: {
  readonly lab: AnswersDesk;
  readonly answers: readonly HandedIn[];
}) {
  const text = runStrings.value.exercises;
  const unread = lab.unread.value;
  return (
    <main class="front answers">
      <h1>{text.answers}</h1>
      <label>
        {text.paste}
        <textarea rows={5} onInput={({ currentTarget }) => lab.readAnswers(currentTarget.value)} />
      </label>
      {answers.length + unread.length > 0 && (
        <table>
          <thead>
            <tr>
              {text.columns.map((column) => (
                <th key={column} scope="col">
                  {column}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {answers.map(({ name, exercise, address, why, isSolved }, i) => (
              <tr key={i}>
                <td>{name}</td>
                <td>
                  <a href={address} target="_blank" rel="noreferrer">
                    {text.titles[exercise]}
                  </a>
                </td>
                <td>{isSolved === null ? '…' : isSolved ? text.isSolved : text.isNotSolved}</td>
                <td>{why}</td>
              </tr>
            ))}
            {unread.map(({ name, because, version }, i) => (
              <tr key={`unread ${i}`}>
                <td>{name === '' ? '?' : name}</td>
                <td class="why" colSpan={text.columns.length - 1}>
                  {text.unread[because](version)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </main>
  );
}
