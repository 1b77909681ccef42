import { type NodeId, serverInstanceName } from '@quorate/protocols/core';
import type { GoalResult, RoundContext } from '../../../activities/lab/lab.js';
import { labSpeed } from '../../../activities/lab/round-parts.js';
import { without } from '../../../activities/stage/nodes.js';
import { listKnownPlayers } from '../../../workbench/byzantine/manual/players.js';
import { predictHistory } from './correct-replica.js';
import { encodeHistory, getSlot, type SecretFacts } from './facts.js';
import { recordRoles } from './roles.js';
import { readSlotHistory, violatesAgreement } from './slot/slot-messages.js';

/** Returns the replicas whose traces this page lacks. The reveal changes the speed, which each replica traces. */
export function listUnreported({ stage, facts }: RoundContext<SecretFacts>): readonly NodeId[] {
  const reported = stage
    .events()
    .flatMap((event) => ('speed' in event && event.speed === labSpeed ? event.node : []));
  return facts.replicas.filter((node) => !reported.includes(node));
}

/** Returns whether a replica has restarted in this run. A reload erases the trace that it has withheld. */
export function hasRestarted({ history }: RoundContext<SecretFacts>, node: NodeId): boolean {
  return history.list('started', node).some(({ recovered }) => recovered);
}

/** Returns the outcome of an attack once the replicas' traces prove it. */
export function findVerdict(context: RoundContext<SecretFacts>): GoalResult<SecretFacts> | false {
  const { stage, facts } = context;
  const { replicas, playerCount } = facts;
  const players = replicas.filter((node) => listKnownPlayers(stage.cluster).includes(node));
  if (players.length !== playerCount || listUnreported(context).length > 0) return false;
  const events = stage.events();
  const history = readSlotHistory(events, replicas, getSlot(facts));
  const unknown = replicas.filter((node, i) => history.executed[i] === null && hasRestarted(context, node));
  const shown = encodeHistory({ ...history, unknown }, players);
  const played = { ...shown, ...recordRoles(history, players, playerCount, facts) };
  if (violatesAgreement(history, players)) return { verdict: 'violated', facts: played };

  // A reload erases a withheld trace, but the other end of each link has traced the same messages.
  const isComplete = (node: NodeId): boolean =>
    events.some(
      (event) =>
        event.node === node &&
        event.instance === serverInstanceName &&
        event.type === 'started' &&
        !event.recovered,
    );
  const areMessagesKnown = players.every(isComplete) || without(replicas, ...players).every(isComplete);
  // A decisive message may still be on its way to a phone that was locked.
  if (
    playerCount === 2 &&
    (!areMessagesKnown || violatesAgreement(predictHistory(history, players), players))
  )
    return false;
  const hasSent = history.messages.some(({ from, to }) => players.includes(from) && !players.includes(to));
  return hasSent || !areMessagesKnown
    ? { verdict: 'held', facts: played }
    : { verdict: 'silent', facts: shown };
}
