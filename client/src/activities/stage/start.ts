import type { NodeId } from '@quorate/protocols/core';
import { isTabResponding } from '../../api/availability.js';
import type { NodeInfo, StartOptions } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import { type Nodes, takeNodes, without } from './nodes.js';
import type { Stage } from './stage.js';

/**
 * The speed at which a learner watches, with about one second per message. A simulation skips over
 * everything that runs at full speed.
 */
export const watchingSpeed = 1 / 40;

/** The speed for a step that shows only one or two message delays, with about three seconds per message. */
export const closeUpSpeed = 1 / 120;

/** A speed at which no timer expires before a script has set its breakpoints. Fast-forwarding does not raise it. */
export const setUpSpeed = 1 / 1_000;

/**
 * Starts a new run with `count` voters, by default at full speed, and returns them. If there are too few tabs,
 * it waits for more.
 */
export async function startRun<Count extends number>(
  stage: Stage,
  protocol: string,
  count: Count,
  options: StartOptions['options'] = {},
  speed = 1,
): Promise<Nodes<Count>> {
  const previous = stage.status.voters;
  await stage.stop();
  await stage.setSpeed(speed);
  const listTabs = () => listAvailableTabs(stage.cluster, stage.excluded);
  await stage.until(() => listTabs().length >= count);
  const voters = takeNodes(
    count,
    keepPositions(rankTabs(listTabs(), previous), stage.formerVoters.slice(0, count)),
  );
  if (!areLinked(stage.cluster, voters)) {
    // In a large room, voters link to each other only once a run starts, so its first messages are lost.
    // The links outlast that run by a few seconds. It is paused, because the whole class receives its trace.
    await stage.start({ protocol, voters, options });
    await stage.control((control, run) => control.pause(run));
    await stage.until(() => areLinked(stage.cluster, voters));
    await stage.stop();
  }
  await stage.start({ protocol, voters, options });
  return voters;
}

/** Returns whether the running ones among these nodes have started in this run and have links to each other. */
export function areConnected(stage: Stage, nodes: readonly NodeId[]): boolean {
  const hasStarted = (node: NodeId): boolean => !stage.isUp(node) || stage.observe(node) !== undefined;
  return nodes.every(hasStarted) && areLinked(stage.cluster, nodes);
}

/** Returns whether the available ones among these nodes all have links to each other. */
function areLinked(cluster: Cluster, nodes: readonly NodeId[]): boolean {
  const tabs = listAvailableTabs(cluster).filter(({ id }) => nodes.includes(id));
  const reportsLink = (from: NodeInfo, to: NodeInfo): boolean => from.links?.includes(to.id) ?? true;
  return tabs.every((a) => tabs.every((b) => a === b || reportsLink(a, b) || reportsLink(b, a)));
}

/** Returns the tabs that can take part in a new run. */
export function listAvailableTabs({ nodes }: Cluster, excluded: readonly NodeId[] = []): readonly NodeInfo[] {
  return nodes.value.filter((tab) => !tab.watching && isTabResponding(tab) && !excluded.includes(tab.id));
}

/** Reorders `ranked` so that the nodes of `former` have their former positions. */
function keepPositions(ranked: readonly NodeId[], former: readonly NodeId[]): readonly NodeId[] {
  const spare = [...without(ranked, ...former)];
  return [...former.flatMap((node) => (ranked.includes(node) ? node : (spare.shift() ?? []))), ...spare];
}

/**
 * Sorts tabs by their suitability as voters. The previous run's voters keep their places, and teachers come
 * last, because they cannot be asked to close their tabs. In a large room, tabs connected to this one are
 * preferred, because it notices within seconds if they fall asleep.
 */
export function rankTabs(tabs: readonly NodeInfo[], previous: readonly NodeId[]): readonly NodeId[] {
  const isLinked = ({ link }: NodeInfo): boolean => ['direct', 'turn', 'relayed'].includes(link);
  const rankOf = (tab: NodeInfo): number => {
    if (tab.holder) return previous.length + 3;
    if (isTeacher(tab)) return previous.length + 2;
    return previous.includes(tab.id) ? previous.indexOf(tab.id) : previous.length + Number(!isLinked(tab));
  };
  return tabs.toSorted((a, b) => rankOf(a) - rankOf(b)).map(({ id }) => id);
}

function isTeacher({ self, host = false, coHost = false }: NodeInfo): boolean {
  return self || host || coHost;
}
