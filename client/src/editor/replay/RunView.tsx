import {
  describeCause,
  describeExample,
  describeStep,
  formatValue,
  type Stall,
} from '@quorate/grader/assignments';
import { clipText } from '@quorate/protocols/core';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { PanelView } from '../../figure/FigureView.js';
import { clusterLogs } from '../../figure/parts/cluster-logs.js';
import { describeLogRows, type LogRow } from '../../figure/parts/logs.js';
import { figureText } from '../../figure/text.js';
import { Button } from '../../ui/Button.js';
import { Tabs } from '../../ui/Tabs.js';
import { TextWithCode } from '../../ui/TextWithCode.js';
import { harnessText } from '../assignments.js';
import { editorText } from '../text.js';
import { CopyLink } from '../views/CopyLink.js';
import type { Workspace } from '../workspace.js';
import { getClusterState } from './cluster-state.js';
import { EventDetails, LogLines, NodeStates, SourceLine, TableHead } from './EventDetails.js';
import { EventLanes } from './EventLanes.js';
import { ConsoleOutput, EventFilter, EventList, formatMs, StepControls } from './EventList.js';
import { describeNode, drawCluster, listLogs, readLog } from './figures.js';
import { type RunReplay, replayViews } from './run-replay.js';
import './replay.css';

const maxExplanationLength = 2_000;
const maxListed = 5;

type Props = { readonly workspace: Workspace };

/** Explains the verdict of the displayed run and replays it, or explains why the tests could not run. */
export function RunView({ workspace }: Props) {
  const text = editorText.value;
  const section = useRef<HTMLElement>(null);
  const replay = workspace.testRun.replay.value;
  const violation = workspace.testRun.violation.value;
  useLayoutEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' });
  }, [violation, replay]);
  if (replay === null && violation === undefined) return null;
  const missed = replay?.recording.missed ?? null;
  const failure = replay?.recording.failure;
  const cause = failure && describeCause(failure, harnessText.value);
  const { title, explanation } = violation ?? (missed === null ? text.passedRun : text.missedRun(missed));
  return (
    <section
      ref={section}
      class={`panel run-view ${violation ? 'failed' : ''}`}
      aria-label={violation ? text.failure : text.replay}
    >
      <div role="alert">
        <h2>{title}</h2>
        <p>
          <TextWithCode text={clipText(explanation, maxExplanationLength)} />
        </p>
        {cause && <p class="run-cause">{clipText(cause, maxExplanationLength)}</p>}
      </div>
      <SourceLine workspace={workspace} line={violation?.line} />
      <SourceLine workspace={workspace} line={violation?.callerLine} isCaller />
      <LogLines actions={violation?.logs ?? []} />
      {workspace.isResultStale && <p class="hint">{editorText.value.stale}</p>}
      {replay !== null && <ReplayView key={replay} workspace={workspace} replay={replay} />}
    </section>
  );
}

function ReplayView({ workspace, replay }: Props & { readonly replay: RunReplay }) {
  const { spec, omittedEventCount, omittedLaterCount, failure } = replay.recording;
  const view = replay.view.value;
  const event = replay.event.value;
  const test = workspace.assignment.value.tests.find(({ id }) => id === spec.test);
  const cluster = getClusterState(replay.recording, replay.index.value);
  const hasLogs = useMemo(
    () => replay.recording.events.some((each) => each.kind === 'step' && readLog(each.after).length > 0),
    [replay],
  );
  return (
    <>
      <div class="run-summary">
        <p class="muted">
          {test !== undefined && editorText.value.inTest(test.title)}{' '}
          {failure !== null && describeExample(failure, harnessText.value)}{' '}
          {omittedEventCount > 0 && editorText.value.omittedEvents(omittedEventCount)}{' '}
          {omittedLaterCount > 0 &&
            replay.laterCount === 0 &&
            editorText.value.omittedLater(omittedLaterCount)}
        </p>
        <CopyLink
          label={editorText.value.replayLink}
          note={editorText.value.linkHasCode}
          formatLink={() => workspace.formatReplayLink(spec)}
        />
      </div>
      {event !== undefined && (
        <>
          <div class="run-toolbar">
            <Tabs
              label={editorText.value.replay}
              of={replayViews.map((id) => [id, editorText.value.replayViews[id]])}
              shown={view}
              show={(id) => {
                replay.view.value = id;
              }}
            />
            <EventFilter replay={replay} />
          </div>
          {view === 'spaceTime' && <EventLanes replay={replay} />}
          {view === 'cluster' && (
            <div class="run-overview">
              <div class="run-picture">
                <PanelView
                  panel={drawCluster(replay, cluster, event)}
                  description={cluster.nodes.map((node) => `${node.id} ${describeNode(node)}`).join(', ')}
                />
                <p class="error">
                  {cluster.side.length > 0 && editorText.value.partitioned(cluster.side.join(', '))}
                </p>
              </div>
              <EventList replay={replay} />
            </div>
          )}
          {view === 'console' && <ConsoleOutput replay={replay} />}
          <StepControls replay={replay} />
          {replay.laterCount > 0 && (
            <Button kind="quiet" onClick={() => workspace.testRun.showLaterEvents()}>
              {editorText.value.showLater(replay.laterCount)}
            </Button>
          )}
          {hasLogs && <Logs rows={listLogs(cluster, event)} />}
          <EventDetails {...{ workspace, replay, event }} />
          <NodeStates cluster={cluster} />
        </>
      )}
      {failure?.stall && <StallReport stall={failure.stall} />}
    </>
  );
}

function Logs({ rows }: { readonly rows: readonly LogRow[] }) {
  const panel = clusterLogs({
    heading: figureText.value.index,
    rows: rows.map(({ cells, ...row }) => ({
      ...row,
      length: cells.length,
      getCell: (index) => cells[index - 1] ?? {},
    })),
  });
  return <PanelView panel={panel} description={clipText(describeLogRows(rows), maxExplanationLength)} />;
}

/** Shows what the cluster was waiting for when a liveness property was violated. */
function StallReport({ stall: { unanswered, nodes } }: { readonly stall: Stall }) {
  const text = editorText.value;
  return (
    <details class="run-states">
      <summary>{text.stall}</summary>
      {unanswered.slice(0, maxListed).map(({ node, request }, i) => (
        <p key={i}>
          {text.unanswered(node)} <code>{formatValue(request)}</code>
        </p>
      ))}
      {unanswered.length > maxListed && <p>{text.more(unanswered.length - maxListed)}</p>}
      <table class="run-table stalled">
        <TableHead titles={[text.node, text.lastEvent, text.pendingTimers]} />
        <tbody>
          {nodes.map(({ id, isRunning, lastStep, timers }) => (
            <tr key={id}>
              <th scope="row">
                {id} {!isRunning && <span class="error">{text.nodeStatus.crashed}</span>}
              </th>
              <td>
                {lastStep === null
                  ? text.none
                  : `${describeStep(lastStep, harnessText.value)} (${formatMs(lastStep.timeMs)})`}
              </td>
              <td>
                {timers
                  .slice(0, maxListed)
                  .map(({ name, dueMs }) => text.timerDue(name, formatMs(dueMs)))
                  .join(', ') || text.none}{' '}
                {timers.length > maxListed && text.more(timers.length - maxListed)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
