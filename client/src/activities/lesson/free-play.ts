import { findManifest } from '@quorate/protocols/manifest';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { minCanvases, type Places } from '../../figure/figure.js';
import { createExampleNodes } from '../../workbench/setup/example-nodes.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';
import { Stage } from '../stage/stage.js';
import { watchingSpeed } from '../stage/start.js';
import type { LessonSession } from './lesson-session.js';

/** Maximum number of nodes. More would be too small to click on a phone. */
const maxNodes = 8;
const electionTimer = 'election';
/** Cluster time in which every protocol gets ready for its first command. */
const warmUpMs = 400;

/**
 * Starts a run with the protocol and the nodes of a lesson that has ended. The lesson's own run is unsuitable, because
 * its options suppress timeouts and retries.
 */
export async function startFreePlay(session: LessonSession): Promise<SimulatedCluster> {
  const { lesson } = session.entry;
  const { protocol, voters } = session.cluster.readStatus();
  const [first, ...others] = lesson.rankVoters?.(voters) ?? voters;
  if (protocol === null || first === undefined) throw new Error('The lesson has no run.');
  const cluster = new SimulatedCluster(
    createExampleNodes(Math.min(maxNodes, session.cluster.nodes.peek().length)),
  );
  const stage = new Stage(cluster, cluster);
  const options = { ...getChosenOptions(protocol, stage.nodes.length), ...lesson.freePlayOptions };
  await stage.setSpeed(watchingSpeed);
  await stage.start({ protocol, voters, options });
  await stage.untilEach(voters, (node) => stage.observe(node) !== undefined);
  await stage.pause();
  // Lessons and their experiments start with this leader. The first voter may already have begun its election.
  if (stage.observe(first)?.epoch === 0 && !stage.isTimerStopped(first, electionTimer))
    await stage.fireTimer(first, electionTimer);
  await stage.resume();
  await stage.sleep(warmUpMs / watchingSpeed);
  // The learner can then still submit commands after crashing the leader.
  cluster.control.setOwnNode?.(findManifest(protocol)?.kind === 'log' ? (others.at(-1) ?? first) : first);
  return cluster;
}

/** Returns where the lesson last drew all its voters as a network or, failing that, their order as lanes. */
export function findLessonPlaces(session: LessonSession): Places {
  const { voters } = session.cluster.readStatus();
  const panels = session.recordings.value
    .flatMap((_, i) => session.getFigure(i) ?? [])
    .flatMap(({ draw, run }) => draw(run)?.[0] ?? []);
  const placed = panels.findLast(({ places }) => voters.every((node) => places?.has(node)));
  const lanes = (panels.at(-1)?.draw({ x: 0, y: 0, ...minCanvases.tall }) ?? []).flatMap((shape) =>
    shape.type === 'target' ? (shape.subject.node ?? []) : [],
  );
  const order = [...new Set([...lanes, ...voters])];
  return placed?.places ?? new Map(order.map((node, i) => [node, { x: i / order.length, y: 0 }]));
}
