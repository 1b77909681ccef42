import { describeStep, formatValue, type Stall, type Violation } from '@quorate/shared/assignments';
import { clipText } from '@quorate/shared/core';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { editorText, harnessText } from '../text/index.js';
import { CopyLink } from '../views/CopyLink.js';
import { TextWithCode } from '../views/TextWithCode.js';
import type { Workspace } from '../workspace.js';
import { ClusterPicture } from './ClusterPicture.js';
import { getClusterState } from './cluster-state.js';
import { EventDetails, NodeStates } from './EventDetails.js';
import { EventList, formatMs, StepControls } from './EventList.js';
import type { FailureReplay } from './failure-replay.js';
import { SourceLine } from './SourceLine.js';
import './failure.css';

const maxExplanationLength = 2_000;
const maxListed = 5;

type Props = { readonly workspace: Workspace };

/** Explains why the tests failed, and replays the run if there was one. */
export function FailureView({ workspace, violation }: Props & { readonly violation: Violation }) {
  const section = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    section.current?.scrollIntoView({ block: 'nearest' });
  }, [violation]);
  const replay = workspace.testRun.replay.value;
  return (
    <section ref={section} class="panel run-failure" aria-label={editorText.value.failure}>
      <div role="alert">
        <h2>{violation.title}</h2>
        <p>
          <TextWithCode text={clipText(violation.explanation, maxExplanationLength)} />
        </p>
      </div>
      <SourceLine workspace={workspace} line={violation.line} />
      {workspace.isResultStale && <p class="hint">{editorText.value.stale}</p>}
      {replay !== null && <ReplayView workspace={workspace} replay={replay} />}
    </section>
  );
}

function ReplayView({ workspace, replay }: Props & { readonly replay: FailureReplay }) {
  const { spec, faultCount, omittedEventCount, stall } = replay.failure;
  const event = replay.event.value;
  const test = workspace.assignment.value.tests.find(({ id }) => id === spec.test);
  const cluster = getClusterState(replay.failure, replay.index.value);
  return (
    <>
      <div class="run-summary">
        <p class="muted">
          {test !== undefined && editorText.value.inTest(test.title)}{' '}
          {harnessText.value.reduced(spec.nodeCount, faultCount)}{' '}
          {omittedEventCount > 0 && editorText.value.omittedEvents(omittedEventCount)}
        </p>
        <CopyLink
          label={editorText.value.replayLink}
          note={editorText.value.linkHasCode}
          formatLink={() => workspace.formatReplayLink(spec)}
        />
      </div>
      {stall !== null && <StallReport stall={stall} />}
      {event !== undefined && (
        <>
          <div class="run-overview">
            <ClusterPicture cluster={cluster} event={event} />
            <EventList replay={replay} />
          </div>
          <StepControls replay={replay} />
          <EventDetails {...{ workspace, replay, event }} />
          <NodeStates cluster={cluster} />
        </>
      )}
    </>
  );
}

/** Shows what the cluster was waiting for when a liveness property was violated. */
function StallReport({ stall: { unanswered, nodes } }: { readonly stall: Stall }) {
  const text = editorText.value;
  return (
    <details class="run-states" open={nodes.length <= maxListed}>
      <summary>{text.stall}</summary>
      {unanswered.slice(0, maxListed).map(({ node, request }, i) => (
        <p key={i}>
          {text.unanswered(node)} <code>{formatValue(request)}</code>
        </p>
      ))}
      {unanswered.length > maxListed && <p>{text.more(unanswered.length - maxListed)}</p>}
      <table class="run-table stalled">
        <thead>
          <tr>
            {[text.node, text.lastEvent, text.pendingTimers].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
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
