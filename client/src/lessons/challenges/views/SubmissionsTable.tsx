import { playgroundSetupText } from '../../../features/playground/text.js';
import { formatLocalDate, saveCsv } from '../../../features/polls/poll-results.js';
import { Button } from '../../../ui/Button.js';
import { CheckIcon } from '../../../ui/icons.js';
import { challenges } from '../all.js';
import type { GradedSubmissions, SubmissionRow } from '../session/context.js';
import { formatSubmissions } from '../session/submissions-csv.js';
import { challengesText } from '../text.js';
import './challenge.css';

type Props = { readonly table: GradedSubmissions; readonly onPaste: (text: string) => void };

/** The teacher's table of pasted challenge solutions, each with its grade and a link to its replay. */
export function SubmissionsTable({ table: { rows, omitted }, onPaste }: Props) {
  const text = challengesText.value;
  return (
    <main class="home answers">
      <h1>{playgroundSetupText.value.answers}</h1>
      <label>
        {text.paste}
        <textarea rows={5} onInput={({ currentTarget }) => onPaste(currentTarget.value)} />
      </label>
      {omitted > 0 && (
        <p class="error" role="alert">
          {text.omitted(omitted)}
        </p>
      )}
      {rows.length > 0 && <SaveButton rows={rows} />}
      {rows.length > 0 && (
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
            {rows.map((row, i) => (
              <Row key={i} row={row} />
            ))}
          </tbody>
        </table>
      )}
    </main>
  );
}

function SaveButton({ rows }: Pick<GradedSubmissions, 'rows'>) {
  const text = challengesText.value;
  const isChecking = rows.some((row) => 'grade' in row && row.grade === 'pending');
  return (
    <div class="buttons">
      <Button
        disabledReason={isChecking ? text.stillChecking : null}
        onClick={() =>
          saveCsv(`quorate-homework-${formatLocalDate(new Date())}.csv`, formatSubmissions(rows))
        }
      >
        {text.save}
      </Button>
    </div>
  );
}

function Row({ row }: { readonly row: SubmissionRow }) {
  const text = challengesText.value;
  if ('problem' in row)
    return (
      <tr>
        <td class="submitted-text">{row.name === '' ? '?' : row.name}</td>
        <td colSpan={text.columns.length - 1}>
          <p class="error">{text.problems[row.problem]}</p>
          <code class="hint submitted-text">{row.excerpt}</code>
        </td>
      </tr>
    );
  const { name, challenge, link, grade, why } = row;
  return (
    <tr>
      <td class="submitted-text">{name}</td>
      <td>
        <a href={link} target="_blank" rel="noreferrer">
          {challenges[challenge].text.value.title}
        </a>
      </td>
      <td>
        {grade === 'pending' && '…'}
        {grade === 'solved' && (
          <strong class="is-solved">
            <CheckIcon />
            {text.isSolved}
          </strong>
        )}
        {grade !== 'pending' && grade !== 'solved' && <p class="error">{text.problems[grade]}</p>}
      </td>
      <td class="submitted-text">{why}</td>
    </tr>
  );
}
