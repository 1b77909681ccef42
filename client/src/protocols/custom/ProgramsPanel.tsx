import type { NodeId, Observation } from '@quorate/shared/core';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { NodeRow } from '../common/node-table.js';
import type { ExplainedSentence, NarratedRun, OwnStateProps, PanelProps } from '../protocol-view.js';
import { describeProblem, getProgramId } from './problem.js';
import { customText } from './text.js';
import './programs-panel.css';

/**
 * Describes the latest error in a node's program or, if `code` is `rule-violated`, its latest rule violation.
 * Returns null if there is none.
 */
export function describeFailure(
  { state, quorum, nameOf }: NarratedRun,
  node: NodeId,
  code: 'program-failed' | 'rule-violated' = 'program-failed',
): ExplainedSentence | null {
  const note = state.narration.notes.findLast((each) => each.node === node && each.code === code);
  return note === undefined ? null : describeProblem(note.data, quorum.voters.map(nameOf));
}

/** Hides the volatile state of a node that is down, because the node has lost it. */
export function isFieldHidden(name: string, isRunning: boolean): boolean {
  return !isRunning && name.startsWith('volatile');
}

/** Shows each node's latest output and its state, or the error that has stopped it. */
export function ProgramsPanel({ run }: PanelProps) {
  return (
    <section class="panel program-states" aria-label={run.text.stateTitle}>
      <header>
        <h2>{run.text.stateTitle}</h2>
      </header>
      <table>
        <tbody>
          {run.members.map((member) => (
            <NodeRow
              key={member.id}
              run={run}
              member={member}
              badge={<small>{getProgramId(run.quorum.voters, member.id)}</small>}
            >
              <td>
                <ProgramState
                  isBrief
                  run={run}
                  node={member.id}
                  observation={member.node?.observation ?? null}
                />
              </td>
            </NodeRow>
          ))}
        </tbody>
      </table>
    </section>
  );
}

export function OwnProgramState(props: OwnStateProps) {
  const { stateTitle } = props.run.text;
  // The role card shows the error.
  if (describeFailure(props.run, props.node) !== null) return null;
  return (
    <section class="panel" aria-label={stateTitle}>
      <header>
        <h2>{stateTitle}</h2>
      </header>
      <ProgramState {...props} />
    </section>
  );
}

function ProgramState({
  run,
  node,
  observation,
  isBrief = false,
}: PanelProps & {
  readonly node: NodeId;
  readonly observation: Observation | null;
  /** If true, fields that hold arrays or objects are omitted, so that all nodes fit in the table. */
  readonly isBrief?: boolean;
}) {
  const failure = describeFailure(run, node);
  const problem = failure ?? describeFailure(run, node, 'rule-violated');
  const error = problem && (
    <p class="error">
      <Sentence text={run.isProjector ? problem.text : problem.why} />
    </p>
  );
  if (failure !== null || (error !== null && run.isProjector)) return error;
  const { outputs = '', ...fields } = observation?.detail ?? {};
  const isRunning = run.state.nodes.get(node)?.nodeState === 'running';
  const shown = Object.entries(fields)
    .filter(([name]) => !isFieldHidden(name, isRunning))
    .filter(([, value]) => !isBrief || !/^[[{]/.test(String(value)));
  const output = String(outputs).split('\n').at(-1);
  return (
    <>
      {error}
      {output ? (
        <p class="program-output">{redact(output)}</p>
      ) : (
        <p class="muted">{customText.value.noOutput}</p>
      )}
      {!run.isProjector && (
        <dl class="program-fields">
          {shown.map(([name, value]) => (
            <div key={name}>
              <dt title={redact(name)}>{redact(name.replace(/^\w+\./, ''))}</dt>{' '}
              <dd>{redact(String(value))}</dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}
