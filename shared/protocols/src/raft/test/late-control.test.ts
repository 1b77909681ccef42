import { describe, expect, it } from 'vitest';
import { initialClusterConfigurationId } from '../../common/client/index.js';
import { createConfiguration } from '../configuration.js';
import type { RaftMessage } from '../messages.js';
import { createClusterWithLeader } from './index.js';

describe('a delayed or duplicate reconfiguration request', () => {
  const late: RaftMessage = {
    type: 'controlRequest',
    client: 'z',
    hops: 0,
    configuration: initialClusterConfigurationId,
    request: 7,
    action: { kind: 'reconfigure', voters: ['s1', 's2', 's4'] },
  };

  it('does not undo a later reconfiguration', () => {
    const cluster = createClusterWithLeader(4, {}, { voterCount: 3 });
    cluster.step('s1', { type: 'deliver', from: 'z', message: late });
    cluster.advanceTime(1_000);
    expect(cluster.state('s1').configuration).toEqual(createConfiguration(['s1', 's2', 's4']));
    cluster.reconfigure('s1', 's1', 's2', 's3');
    cluster.advanceTime(1_000);
    const agreed = createConfiguration(['s1', 's2', 's3']);
    expect(cluster.state('s1').configuration).toEqual(agreed);
    cluster.step('s1', { type: 'deliver', from: 'z', message: late });
    expect(cluster.responses.at(-1)).toEqual({ request: 7, status: 'retry' });
    cluster.advanceTime(1_000);
    expect(cluster.state('s1').configuration).toEqual(agreed);
  });
});
