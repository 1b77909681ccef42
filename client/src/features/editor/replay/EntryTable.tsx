import { formatValue } from '@quorate/shared/assignments';
import { truncateText } from '@quorate/shared/core';
import { useState } from 'preact/hooks';
import { editorText } from '../text/index.js';
import type { EntryRows } from './entry-rows.js';
import './replay.css';

const previewRows = 6;
const maxRows = 1_000;
const maxHeadingLength = 24;
const signs = { kept: '', removed: '− ', added: '+ ' };

/** Shows a log with one entry per row. A long one is folded to its first changes, or else to its end. */
export function EntryTable({ name, columns, rows }: EntryRows & { readonly name: string }) {
  const text = editorText.value;
  const [isExpanded, setExpanded] = useState(false);
  const count = isExpanded ? maxRows : previewRows;
  const firstChange = rows.findIndex(({ change }) => change !== 'kept');
  const start = Math.max(0, Math.min(rows.length - count, firstChange < 0 ? Infinity : firstChange - 1));
  return (
    // biome-ignore lint/a11y/useSemanticElements: a scrollable table is not a set of form fields
    <div class="run-entries" role="group" tabindex={0} aria-label={name}>
      <table class="mono">
        <thead>
          <tr>
            {['[i]', ...columns].map((path, i) => (
              <th key={i} scope="col" title={path}>
                {truncateText(path.slice(path.indexOf('.') + 1), maxHeadingLength)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice(start, start + count).map(({ index, change, cells }) => (
            <tr key={change + index} class={`run-entry ${change}`}>
              <th scope="row">
                {signs[change]}[{index}]
              </th>
              {columns.map((path) => (
                <td key={path}>{cells.has(path) && formatValue(cells.get(path))}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > previewRows && (
        <button type="button" class="run-jump" onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? text.showLess : `${text.showMore} (${rows.length - previewRows})`}
        </button>
      )}
    </div>
  );
}
