import { without } from '../../../activities/stage/nodes.js';
import { prepareStaleRead } from '../../../course/multi-paxos/stale-read.js';
import { getClusterMembers } from '../../../screens/members.js';
import { needsHostOrCoHost, needsReplaceableLeader } from '../preconditions.js';
import type { Scenario } from '../scenario.js';
import { pickSubmittingNode } from '../submit.js';
import { text } from './text.js';

/** Time between the write and the read. The checker allows for clock errors, so it ignores an immediate read. */
const readDelayMs = 2_000;

export const staleReadScenario: Scenario = {
  name: 'stale-read',
  label: () => text.value.label,
  title: () => text.value.title,
  isAvailable: (stores) =>
    getClusterMembers(stores).some(({ node }) => node?.observation?.lease !== undefined),
  disabledReason: (stores) => needsHostOrCoHost(stores) ?? needsReplaceableLeader(stores),
  setUp: async (stage, stores) => {
    const leader = await stage.untilLeader();
    const writer = await stage.until(() =>
      pickSubmittingNode(
        stores,
        without(stage.status.voters, leader).filter((node) => stage.isUp(node)),
      ),
    );
    const { key, before, after } = text.value;
    await prepareStaleRead(stage, { leader, writer }, { path: `/${key}`, before, after });
    await stage.sleep(readDelayMs);
    await stage.submit(leader, { op: 'get', path: `/${key}` });
  },
};
