import { clipText } from '@quorate/shared/core';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { mapLine } from '../code/lines.js';
import { editorText } from '../text/index.js';
import type { Workspace } from '../workspace.js';
import './replay.css';

const maxQuotedLength = 160;

/**
 * Shows a line of the tested source, with a button that jumps to it in the editor. The button is disabled if
 * the line has since been edited.
 */
export function SourceLine({
  workspace,
  line,
  isCaller = false,
}: {
  readonly workspace: Workspace;
  readonly line: number | undefined;
  readonly isCaller?: boolean;
}) {
  const isNarrow = useIsNarrow();
  if (line === undefined) return null;
  const tested = workspace.testRun.source.value;
  const code = tested.split('\n')[line - 1];
  if (code === undefined) return null;
  const current = mapLine(tested, workspace.source.value, line);
  const show = (): void => {
    if (isNarrow) workspace.pane.value = 'code';
    workspace.requestedLine.value = { line };
  };
  return (
    <p class="run-source">
      <button type="button" class="run-jump" disabled={current === null} onClick={show}>
        {editorText.value[isCaller ? 'callerLine' : 'line'](current ?? line)}
      </button>
      <code>{clipText(code.trim(), maxQuotedLength)}</code>
    </p>
  );
}
