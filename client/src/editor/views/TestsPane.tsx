import type { AssignmentTest } from '@quorate/grader/assignments';
import { PlayIcon } from '../../ui/icons.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { TextWithCode } from '../../ui/TextWithCode.js';
import { assignments } from '../assignments.js';
import { RunView } from '../replay/RunView.js';
import { editorText } from '../text.js';
import type { Workspace } from '../workspace.js';
import './panes.css';

type Props = { readonly workspace: Workspace };

const formatScore = (value: number) => String(Number(value.toFixed(1)));

export function TestsPane({ workspace }: Props) {
  const text = editorText.value;
  const { testRun, tests } = workspace;
  const status = testRun.status.value;
  const isComplete = status === 'passed' && testRun.results.value.length === tests.length;
  const passedText =
    tests.length < workspace.assignment.value.tests.length ? text.stagePassed : text.allPassed;
  const isStale = workspace.isResultStale;
  const violation = testRun.violation.value;
  return (
    <>
      <div class="panel test-results">
        <p role="status">
          <strong class={`test-mark ${isStale ? '' : status}`}>
            {isComplete ? passedText : text.statuses[status]}
          </strong>{' '}
          {isStale && violation === undefined && <span class="muted">{text.stale}</span>}
        </p>
        <ul>
          {tests.map((test) => (
            <TestRow key={test.id} workspace={workspace} test={test} />
          ))}
        </ul>
        {isComplete && workspace.origin.value === 'draft' && <NextSteps workspace={workspace} />}
      </div>
      <RunView workspace={workspace} />
    </>
  );
}

function TestRow({ workspace, test }: Props & { readonly test: Omit<AssignmentTest, 'run'> }) {
  const text = editorText.value;
  const { status, results, progress, loading } = workspace.testRun;
  const result = results.value.find((each) => each.test === test.id);
  const running =
    status.value === 'running' && result === undefined && progress.value?.test === test.id
      ? progress.value
      : null;
  const outcome = result?.verdict ?? 'untested';
  const describe = (): string => {
    if (running !== null) return running.isShrinking ? text.shrinking : `${running.run} / ${running.runs}`;
    if (result === undefined) return text.runs(test.runs);
    if (loading.value?.test === test.id) return text.statuses.running;
    if (result.failure !== null) return text.failedOnRun(text.failureKinds[result.failure.kind], result.runs);
    return outcome === 'passed' ? text.passedRuns(result.runs) : text.inconclusive;
  };
  return (
    <li class="test-row">
      <span class={`test-mark ${outcome}`} aria-hidden="true">
        {{ untested: '○', passed: '✓', failed: '✗', inconclusive: '?' }[outcome]}
      </span>
      <span>{test.title}</span>
      <small>{describe()}</small>
      {result?.spec ? (
        <button
          type="button"
          class="test-replay"
          aria-label={`${text.replay}: ${test.title}`}
          onClick={() => workspace.testRun.showRun(result)}
        >
          {text.replay}
        </button>
      ) : (
        <span />
      )}
      <button
        type="button"
        title={text.runOnly(test.title)}
        aria-label={text.runOnly(test.title)}
        onClick={() => workspace.runOneTest(test.id)}
      >
        <PlayIcon />
      </button>
      {running !== null && <progress aria-label={test.title} max={running.runs} value={running.run - 1} />}
      {result?.missed && (
        <p class="muted">
          <TextWithCode text={result.missed} />
        </p>
      )}
      {result?.scores.map(({ label, value, builtIn }) => (
        <p key={label}>
          {label}: <strong>{formatScore(value)}</strong>{' '}
          {builtIn !== undefined && <span class="muted">{text.builtIn(formatScore(builtIn))}</span>}
        </p>
      ))}
    </li>
  );
}

function NextSteps({ workspace }: Props) {
  const text = editorText.value;
  const assignment = workspace.assignment.value;
  const stage = assignment.stages?.[assignment.stages.indexOf(workspace.stage.value) + 1];
  if (stage !== undefined)
    return (
      <div class="buttons">
        <a class="button" href={workspace.formatUrl({ stage: stage.id })}>
          {text.nextTask(stage.title)}
        </a>
      </div>
    );
  const next = assignments.value.find((_, i, all) => all[i - 1] === assignment);
  return (
    <div class="buttons">
      {next !== undefined && (
        <a class="button" href={formatRoute('editor', { assignment: next.id })}>
          {text.nextTask(next.title)}
        </a>
      )}
      {workspace.solution !== null && (
        <a class="button quiet" href={workspace.formatUrl({ view: 'reference' })}>
          {text.showReference}
        </a>
      )}
    </div>
  );
}
