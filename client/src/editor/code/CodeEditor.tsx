import type { Violation } from '@quorate/grader/assignments';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { mapLine } from '../source-lines.js';
import { editorText } from '../text.js';
import type { Workspace } from '../workspace.js';
import { CodeView, type LineError } from './code-view.js';
import './code-editor.css';

/** The pause in typing after which the draft is compiled. */
const compileDelayMs = 700;
const maxMarks = 60;

/** The code editor. It marks errors and, while a run is replayed, the lines of the current step. */
export function CodeEditor({
  workspace,
  isHidden,
}: {
  readonly workspace: Workspace;
  readonly isHidden: boolean;
}) {
  const text = editorText.value;
  const { testRun } = workspace;
  const source = workspace.source.value;
  const { parent, view } = useCodeView(workspace);
  const syntaxError = useSyntaxError(workspace);
  const replay = testRun.replay.value;
  const violation = testRun.violation.value;
  const locate = (line: number | undefined) =>
    line === undefined ? null : mapLine(testRun.source.value, source, line);
  const marks = (replay?.marks.value ?? []).slice(-maxMarks).flatMap((mark) => {
    const line = locate(mark.line);
    return line === null ? [] : [{ ...mark, line }];
  });
  const errors = syntaxError
    ? locateError(syntaxError, source, source)
    : locateError(violation, testRun.source.value, source);
  useLayoutEffect(() => view.current?.setSource(source), [source]);
  const annotations = JSON.stringify([marks, errors]);
  useLayoutEffect(
    () => view.current?.annotate(marks, errors),
    [annotations, marks.length + errors.length > 0 && source],
  );
  useLayoutEffect(() => {
    const isAtFocus = replay === null || replay.index.value === replay.focus;
    const line = (isAtFocus ? locate(violation?.line) : null) ?? marks[0]?.line;
    if (line !== undefined) view.current?.scrollToLine(line);
  }, [violation, replay?.event.value]);
  useLayoutEffect(() => {
    const line = locate(workspace.requestedLine.value?.line);
    if (line !== null) view.current?.moveCursorToLine(line);
  }, [workspace.requestedLine.value]);
  return (
    <div class="code-editor" hidden={isHidden}>
      <div ref={parent} />
      <p class="error" role="status">
        {syntaxError &&
          `${syntaxError.line === undefined ? syntaxError.title : text.line(syntaxError.line)}: ${syntaxError.explanation}`}
      </p>
    </div>
  );
}

function useCodeView(workspace: Workspace) {
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<CodeView>(null);
  useLayoutEffect(() => {
    if (parent.current === null) return undefined;
    view.current = new CodeView({
      parent: parent.current,
      source: workspace.source.value,
      formats: workspace.assignment.value.formats,
      onEdit: (source) => workspace.draft.edit(source),
      onRun: () => void workspace.run(),
    });
    return () => view.current?.destroy();
  }, [workspace]);
  const text = editorText.value;
  const isDraft = workspace.origin.value === 'draft';
  // This comes first, because CodeMirror discards a pending scroll when its phrases change.
  useLayoutEffect(() => view.current?.configure(!isDraft, text), [isDraft, text]);
  return { parent, view };
}

/** Compiles the draft whenever the user pauses, and returns the error in the current source, if there is one. */
function useSyntaxError(workspace: Workspace): Violation | null {
  const source = workspace.source.value;
  const isDraft = workspace.origin.value === 'draft';
  useEffect(() => {
    if (!isDraft) return undefined;
    const controller = new AbortController();
    const timer = setTimeout(() => void workspace.compileDraft(controller.signal), compileDelayMs);
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [source, isDraft]);
  const error = workspace.syntaxError.value;
  return error?.source === source ? error.violation : null;
}

function locateError(violation: Violation | undefined, oldSource: string, source: string): LineError[] {
  if (violation?.line === undefined) return [];
  const line = mapLine(oldSource, source, violation.line);
  return line === null ? [] : [{ line, message: `${violation.title}: ${violation.explanation}` }];
}
