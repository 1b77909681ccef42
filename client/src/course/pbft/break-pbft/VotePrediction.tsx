import { signal } from '@preact/signals';
import { type ManualPhase, manualPhases, type NodeId } from '@quorate/shared/core';
import { Button } from '../../../ui/Button.js';
import { formatRequest, useRunEvents } from '../../../workbench/byzantine/manual/SlotTables.js';
import {
  findRequest,
  type RequestIndex,
  readSlotHistory,
  requestIndexes,
} from '../../../workbench/byzantine/manual/slot-messages.js';
import { phaseNames } from '../../../workbench/byzantine/manual/text.js';
import { useCluster } from '../../../workbench/stores/index.js';
import { getSlot, type SecretFacts } from './facts.js';
import { text } from './text.js';
import './break-pbft.css';

type Votes = { readonly [Phase in ManualPhase]?: RequestIndex | null };

/** The user's predictions in one run. They never leave this page, because only correct members are asked. */
const predictions = signal<{ readonly run: string | null; readonly votes: Votes }>({ run: null, votes: {} });

/**
 * Asks a correct member what their node will send next, and compares the previous prediction with what it sent.
 * Every member therefore has something to tap, and tapping does not identify a Byzantine player.
 */
export function VotePrediction(props: {
  readonly facts: SecretFacts;
  readonly node: NodeId;
  readonly sentCount: number;
}) {
  const { facts, node, sentCount } = props;
  const { play } = text.value;
  const { run } = useCluster().status.value;
  const history = readSlotHistory(useRunEvents(), facts.replicas, getSlot(facts));
  const votes = predictions.value.run === run ? predictions.value.votes : {};
  const [previous, next] = [manualPhases[sentCount - 1], manualPhases[sentCount]];
  const predicted = previous && votes[previous];
  return (
    <>
      {previous !== undefined && predicted !== undefined && (
        <p class="muted">
          {play.ownVote(
            phaseNames[previous],
            formatRequest(predicted),
            formatRequest(findRequest(history, previous, node, node)),
          )}
        </p>
      )}
      {next !== undefined && (
        <fieldset class="secret-options">
          <legend>{play.predictVote(phaseNames[next])}</legend>
          {[...requestIndexes, null].map((request) => (
            <Button
              key={String(request)}
              pressed={votes[next] === request}
              onClick={() => {
                predictions.value = { run, votes: { ...votes, [next]: request } };
              }}
            >
              {formatRequest(request)}
            </Button>
          ))}
        </fieldset>
      )}
    </>
  );
}
