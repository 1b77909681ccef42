import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DemoCluster } from './demo-cluster.js';

const scheduler = {
  now: () => Date.now(),
  after: (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return () => clearTimeout(timer);
  },
};

function listNodesWithRole({ displayed }: DemoCluster, role: string): readonly string[] {
  const { nodes } = displayed.readStatus();
  return displayed.nodes.value.flatMap(({ id, nodeState }) =>
    nodeState === 'running' && nodes[id]?.observation.role === role ? id : [],
  );
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('elects a new leader when the first one crashes, and restarts the old leader as a follower', async () => {
  const demo = new DemoCluster();
  expect(listNodesWithRole(demo, 'follower')).toHaveLength(3);
  const [leader = ''] = listNodesWithRole(demo, 'leader');
  demo.play(scheduler);

  await demo.toggleNode(leader);
  expect(listNodesWithRole(demo, 'leader')).toEqual([]);
  vi.advanceTimersByTime(15_000);
  expect(listNodesWithRole(demo, 'leader')).toHaveLength(1);

  await demo.toggleNode(leader);
  vi.advanceTimersByTime(3_000);
  expect(listNodesWithRole(demo, 'follower')).toContain(leader);
});

it('keeps committing commands, and lets only one wait for a quorum', async () => {
  const demo = new DemoCluster();
  const [leader = ''] = listNodesWithRole(demo, 'leader');
  const readLog = () => {
    const { commitIndex = 0, lastIndex = 0 } = demo.displayed.readStatus().nodes[leader]?.observation ?? {};
    return { commitIndex, lastIndex };
  };
  const before = readLog().commitIndex;
  demo.play(scheduler);
  vi.advanceTimersByTime(15_000);
  expect(readLog()).toEqual({ commitIndex: before + 2, lastIndex: before + 2 });

  for (const node of listNodesWithRole(demo, 'follower').slice(1)) await demo.toggleNode(node);
  vi.advanceTimersByTime(30_000);
  expect(readLog()).toEqual({ commitIndex: before + 2, lastIndex: before + 3 });
});

it('advances while it is playing, and not after it has stopped', () => {
  const demo = new DemoCluster();
  const startMs = demo.displayed.nowMs();
  const stop = demo.play(scheduler);
  vi.advanceTimersByTime(800);
  expect(demo.displayed.status.value.paused).toBe(false);
  stop();
  demo.pause();
  expect(demo.displayed.status.value.paused).toBe(true);
  vi.advanceTimersByTime(800);
  expect(demo.displayed.nowMs() - startMs).toBe(800);
});
