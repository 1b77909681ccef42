import { createLinkCutFaults } from '../../../model/faults/partition-faults.js';
import { campaign } from '../../raft/elections.js';
import { untilAppended, untilStored } from '../../raft/set-up.js';
import type { Nodes } from '../../stage/nodes.js';
import type { Hold, Stage } from '../../stage/stage.js';

/* Parts (a) to (c) of Figure 8 in the Raft paper, which names the nodes S1 to S5. */

type Figure8Run = {
  /** The servers that Figure 8 of the Raft paper calls S1 to S5. */
  readonly nodes: Nodes<5>;
  /** The log index at which the entries of S1 and S5 conflict. */
  readonly index: number;
};

const appendEntries = { event: 'send', kind: 'AppendEntries' } as const;

/**
 * Plays part (a) of Figure 8 in an existing run: S1 replicates a command only to S2. S1 must already be the
 * leader, and its client must have a session.
 */
export async function replicateToS2(stage: Stage, nodes: Nodes<5>, command: string): Promise<Figure8Run> {
  const [s1, s2, ...others] = nodes;
  await stage.setFaults(createLinkCutFaults([s1], others));
  await stage.resume();
  stage.beginSubmit(s1, command);
  const index = await untilAppended(stage, command);
  await untilStored(stage, index, [s1, s2]);
  await stage.pause();
  return { nodes, index };
}

/** Part (b): S1 crashes. S5 is elected, stores its no-op and crashes before sending it. */
export async function electRival(stage: Stage, { nodes, index }: Figure8Run): Promise<void> {
  const [s1, , , , s5] = nodes;
  await stage.crash(s1);
  await stage.setFaults([]);
  const unsent = await stage.hold(appendEntries, [s5]);
  await campaign(stage, s5);
  await untilStored(stage, index, [s5]);
  await stage.crash(s5);
  await unsent.release();
}

/**
 * Part (c): S1 is elected again and replicates its old entry to S3. Returns two
 * breakpoints: one withholds the new term's no-op entry, and the other withholds all entries from S4.
 */
export async function replicateToMajority(
  stage: Stage,
  { nodes, index }: Figure8Run,
): Promise<{ readonly unsent: Hold; readonly toS4: Hold }> {
  const [s1, s2, s3, s4] = nodes;
  await stage.restart(s1);
  const toS2 = await stage.hold({ ...appendEntries, to: [s2] }, [s1]);
  const toS3 = await stage.hold({ ...appendEntries, to: [s3] }, [s1]);
  const toS4 = await stage.hold({ ...appendEntries, to: [s4] }, [s1]);
  await campaign(stage, s1);

  // S3 rejects the no-op, and S1 sends the old entry in the step in which it receives that rejection.
  await toS3.release();
  await stage.runTo({ event: 'note', code: 'append-rejected' }, [s1]);
  const unsent = await stage.hold({ ...appendEntries, minEntries: 1 }, [s1]);
  // A heartbeat shows S1 that S2 stores the old entry too.
  await toS2.release();
  await stage.resume();
  await stage.until(() => [s2, s3].every((node) => stage.observe(s1)?.progress?.[node]?.match === index));
  await stage.pause();
  return { unsent, toS4 };
}
