import { listStages, type Stage } from '@quorate/grader/assignments';
import { programLimits } from '@quorate/grader/sdk';
import { useEffect } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { useIsNarrow } from '../../ui/hooks/media-queries.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { Tabs } from '../../ui/Tabs.js';
import { TextWithCode } from '../../ui/TextWithCode.js';
import { commonText } from '../../ui/text/common.text.js';
import { UnreadableWork } from '../../ui/UnreadableWork.js';
import { SiteHeader } from '../../workbench/frame/SiteHeader.js';
import { assignments } from '../assignments.js';
import { CodeEditor } from '../code/CodeEditor.js';
import { StatePanel } from '../replay/EventDetails.js';
import { editorText } from '../text.js';
import type { Pane, Workspace } from '../workspace.js';
import { ApiPane, ProblemStatementPane } from './ReadingPanes.js';
import { TestsPane } from './TestsPane.js';
import { Toolbar } from './Toolbar.js';
import './editor-page.css';
import { readDraft } from '../../storage/code.js';
import { Menu } from '../../ui/Menu.js';
import { listRecentCourses } from '../course.js';
import { hasPassed } from '../progress.js';
import './panes.css';

type Props = { readonly workspace: Workspace };

export function EditorPage({ workspace }: Props) {
  const text = editorText.value;
  const isNarrow = useIsNarrow();
  const panes: readonly Pane[] = isNarrow
    ? ['statement', 'code', 'tests', 'api']
    : ['statement', 'tests', 'api'];
  const replay = workspace.testRun.replay.value;
  const besideCode = replay === null ? 'statement' : 'tests';
  const pane = panes.includes(workspace.pane.value) ? workspace.pane.value : besideCode;
  const { title } = workspace.assignment.value;
  useEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  return (
    <div class="editor-page">
      <SiteHeader />
      <main class="editor-layout">
        <div class="editor-heading">
          <AssignmentHeading workspace={workspace} />
          <Notices workspace={workspace} />
        </div>
        <CodeEditor workspace={workspace} isHidden={isNarrow && pane !== 'code'} />
        {!isNarrow && pane === 'tests' && replay !== null && <StatePanel replay={replay} />}
        <div class="buttons editor-toolbar">
          <Toolbar workspace={workspace} />
        </div>
        <div class="editor-side">
          <Tabs
            label={text.panesLabel}
            of={panes.map((id) => [id, text.panes[id]])}
            shown={pane}
            show={(id) => {
              workspace.pane.value = id;
            }}
          />
          {pane !== 'code' && (
            <section key={pane} class="editor-pane" tabindex={0} aria-label={text.panes[pane]}>
              {pane === 'statement' && <ProblemStatementPane workspace={workspace} />}
              {pane === 'tests' && <TestsPane workspace={workspace} />}
              {pane === 'api' && <ApiPane />}
            </section>
          )}
        </div>
      </main>
    </div>
  );
}

function Notices({ workspace }: Props) {
  const { origin, notice, draft, courseError, earlierDrafts } = workspace;
  const [earlierDraft] = earlierDrafts;
  const text = editorText.value;
  return (
    <>
      {origin.value !== 'draft' && <p class="editor-notice">{text.origins[origin.value]}</p>}
      {courseError !== null && (
        <div class="editor-notice error">
          <p role="alert">
            <strong>{courseError.title}.</strong> {text.course.notOpened}{' '}
            <TextWithCode text={courseError.explanation} />
          </p>
        </div>
      )}
      {earlierDraft !== undefined &&
        origin.value === 'draft' &&
        draft.source.value === draft.starterCode.value && (
          <div class="editor-notice">
            <p>{text.earlierDrafts.notice(earlierDrafts.length)}</p>
            <Button onClick={() => workspace.replaceDraft(earlierDraft.source)}>
              {text.earlierDrafts.copy(earlierDrafts.length)}
            </Button>
          </div>
        )}
      <UnreadableWork kinds={['code']} />
      {!draft.isSaved.value && (
        <p class="editor-notice error" role="alert">
          {text.notSaved}
        </p>
      )}
      {notice.value !== null && (
        <div class={`editor-notice ${notice.value === 'replaced' || notice.value === 'sent' ? '' : 'error'}`}>
          <p role="alert">
            {notice.value === 'notSource'
              ? text.notices.notSource(programLimits.sourceLength)
              : text.notices[notice.value]}
          </p>
          <Button
            kind="quiet"
            onClick={() => {
              notice.value = null;
            }}
          >
            {commonText.value.close}
          </Button>
        </div>
      )}
    </>
  );
}

/** The assignment's title, and the menus that open another assignment or stage. */
function AssignmentHeading({ workspace }: { readonly workspace: Workspace }) {
  const text = editorText.value;
  const all = assignments.value;
  const current = workspace.assignment.value;
  const courses = listRecentCourses();
  return (
    <div class="buttons assignment-heading">
      <h1>{current.title}</h1>
      <Menu
        title={
          workspace.course === null
            ? text.place(all.findIndex(({ id }) => id === current.id) + 1, all.length)
            : text.course.label
        }
      >
        {all.map((assignment, i) => (
          <a
            key={assignment.id}
            class="button"
            href={formatRoute('editor', { assignment: assignment.id })}
            aria-current={assignment === current}
          >
            {i + 1}. {assignment.title}{' '}
            <Progress assignment={assignment.id} stages={listStages(assignment)} />
          </a>
        ))}
        {courses.length > 0 && <hr />}
        {courses.map(({ key, id, title, fragment }, i) => (
          <a
            key={key}
            class="button"
            href={formatRoute('editor', {}) + fragment}
            aria-current={key === current.id}
          >
            {title}{' '}
            {courses.findIndex((each) => each.id === id) < i && (
              <span class="assignment-progress">{text.course.otherVersion}</span>
            )}
          </a>
        ))}
      </Menu>
      {current.stages !== undefined && workspace.origin.value === 'draft' && (
        <Menu
          title={text.stage(current.stages.indexOf(workspace.stage.value) + 1, workspace.stage.value.title)}
        >
          {current.stages.map((stage, i) => (
            <a
              key={stage.id}
              class="button"
              href={workspace.formatUrl({ stage: stage.id })}
              aria-current={stage === workspace.stage.value}
            >
              {text.stage(i + 1, stage.title)}{' '}
              {hasPassed(current.id, stage.id) && <Progress assignment={current.id} stages={[stage]} />}
            </a>
          ))}
        </Menu>
      )}
    </div>
  );
}

function Progress({
  assignment,
  stages,
}: {
  readonly assignment: string;
  readonly stages: readonly Stage[];
}) {
  const text = editorText.value;
  const passed = stages.filter(({ id }) => hasPassed(assignment, id)).length;
  if (passed === stages.length) return <span class="assignment-progress passed">✓ {text.passed}</span>;
  if (passed > 0) return <span class="assignment-progress">{text.partlyPassed(passed, stages.length)}</span>;
  return readDraft(assignment) !== null ? <span class="assignment-progress">{text.started}</span> : null;
}
