import path from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  fetchHttpStatus,
  findFreePort,
  ManagedProcess,
  startDeployment,
  type TestDeployment,
  waitUntil,
} from './deployment.js';
import { createRingDeliveryCheck, hasConsistentMembers, SimulatedTab } from './tab.js';

export type LoadTestOptions = { readonly rooms: number; readonly tabs: number; readonly minutes: number };
export type RoomJoinMetrics = {
  readonly perSecond: number;
  readonly cpuMsEach: number;
  readonly bytesEach: number;
};
export type LoadTestResult = Awaited<ReturnType<typeof runLoadTest>>;

type Room = { readonly code: string; readonly tabs: SimulatedTab[] };

const joinConcurrency = 50;
/** Mean interval at which each tab sends a packet or a signal. */
const sendIntervalMs = 5000;
const tickMs = 100;

const log = (text: string) => process.stderr.write(`${text}\n`);
const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const total = async (servers: readonly ManagedProcess[], name: string) =>
  sum(await Promise.all(servers.map((server) => server.metric(name))));
const cpu = 'process_cpu_seconds_total';
const memory = 'process_resident_memory_bytes';

async function joinTab(url: string, code: string, transport?: 'polling'): Promise<SimulatedTab> {
  const tab = new SimulatedTab(url, transport);
  const answer = await tab.join(code);
  if (answer !== 'ok') throw new Error(`The server refused a join: ${answer}.`);
  return tab;
}

/**
 * Joins all simulated tabs to their rooms. Measures the join rate, and the servers' CPU time and memory per
 * join.
 * All tabs share one IP address, and one tab per room uses long polling.
 */
async function fill(
  url: string,
  servers: readonly ManagedProcess[],
  load: LoadTestOptions,
): Promise<{ rooms: Room[]; filling: RoomJoinMetrics }> {
  const before = {
    cpu: await total(servers, cpu),
    memory: await total(servers, memory),
    ms: performance.now(),
  };
  const rooms: Room[] = [];
  let begun = 0;
  const openRooms = async () => {
    while (begun++ < load.rooms) {
      const teacher = new SimulatedTab(url);
      const room = { code: await teacher.open(), tabs: [teacher] };
      for (let i = 1; i < load.tabs; i++)
        room.tabs.push(await joinTab(url, room.code, i === 1 ? 'polling' : undefined));
      rooms.push(room);
    }
  };
  await Promise.all(Array.from({ length: joinConcurrency }, openRooms));
  const members = load.rooms * load.tabs;
  const filling = {
    perSecond: (1000 * members) / (performance.now() - before.ms),
    cpuMsEach: (1000 * ((await total(servers, cpu)) - before.cpu)) / members,
    bytesEach: ((await total(servers, memory)) - before.memory) / members,
  };
  return { rooms, filling };
}

function disconnectAll(rooms: readonly Room[]): void {
  for (const { socket } of rooms.flatMap(({ tabs }) => tabs)) socket.disconnect();
}

async function fillBare(load: LoadTestOptions): Promise<RoomJoinMetrics> {
  const port = await findFreePort();
  const main = path.join(import.meta.dirname, 'bare-server.js');
  const bare = new ManagedProcess(
    port,
    [process.execPath, main, String(port)],
    {},
    async (url) => (await fetchHttpStatus(url)) === 200,
  );
  await bare.start();
  const { rooms, filling } = await fill(bare.url, [bare], load);
  disconnectAll(rooms);
  await bare.stop();
  return filling;
}

/**
 * Starts background load: the tabs send relay packets and signaling messages, and every second one room
 * member is replaced. Returns a function that stops the load and resolves to its statistics.
 */
function startTraffic(url: string, rooms: readonly Room[]) {
  const counts = { newcomers: 0, newcomersRefused: 0, packets: 0, signals: 0 };
  const talk = setInterval(() => {
    for (const { tabs } of rooms)
      for (const [i, tab] of tabs.entries()) {
        const to = tabs.at(i - 1);
        if (!to || !tab.isJoined || Math.random() > tickMs / sendIntervalMs) continue;
        const isSignal = Math.random() < 0.2;
        counts[isSignal ? 'signals' : 'packets'] += 1;
        if (!isSignal) tab.send(to);
        else
          tab.socket.emit('signal', { to: to.nodeId, generation: 1, data: 'c'.repeat(200) }, () => undefined);
      }
  }, tickMs);
  const arrivals: Promise<void>[] = [];
  const arrive = async ({ code, tabs }: Room) => {
    const tab = new SimulatedTab(url);
    // A user whose server dies during the request would press Join again.
    const answer = await tab.join(code).catch(() => tab.join(code));
    counts.newcomers += 1;
    if (answer !== 'ok') counts.newcomersRefused += 1;
    tabs.push(tab);
    tabs.shift()?.socket.disconnect();
  };
  const churn = setInterval(() => {
    const room = rooms[arrivals.length % rooms.length];
    if (room) arrivals.push(arrive(room));
  }, 1000);
  return async () => {
    clearInterval(talk);
    clearInterval(churn);
    await Promise.all(arrivals);
    return counts;
  };
}

/**
 * Kills the first server. Returns how long it takes until all tabs have rejoined, and until every room's
 * member lists are consistent.
 */
async function kill({ servers: [victim] }: TestDeployment, rooms: readonly Room[]) {
  const tabs = () => rooms.flatMap((room) => room.tabs);
  const moved = await victim.metric('quorate_members');
  const atMs = performance.now();
  await victim.stop();
  await waitUntil('tabs notice that their server is gone', () => tabs().some(({ isJoined }) => !isJoined));
  await waitUntil('all tabs have rejoined', () => tabs().every(({ isJoined }) => isJoined));
  const rejoinedMs = performance.now() - atMs;
  let split = rooms;
  await waitUntil('all member lists are consistent', () => {
    split = split.filter((room) => !hasConsistentMembers(room.tabs));
    return split.length === 0;
  });
  return { moved, rejoinedMs, consistentMs: performance.now() - atMs };
}

/**
 * Counts lost members, split rooms and reordered packets, after allowing up to 30 seconds for packets to
 * circulate in each room.
 */
async function checkRooms(rooms: readonly Room[]) {
  let split = rooms.map(({ tabs }) => ({ tabs, isRingComplete: createRingDeliveryCheck(tabs) }));
  for (let round = 0; round < 30 && split.length > 0; round++) {
    split = split.filter(({ tabs, isRingComplete }) => !(isRingComplete() && hasConsistentMembers(tabs)));
    await sleep(1000);
  }
  const tabs = rooms.flatMap((room) => room.tabs);
  return {
    membersLost: tabs.filter(({ isJoined }) => !isJoined).length,
    roomsSplit: split.length,
    packetsOutOfOrder: sum(tabs.map(({ packets }) => packets.outOfOrder)),
  };
}

/**
 * Runs the load test: fills the rooms, kills a server after a third of the time and restarts it at half time.
 */
export async function runLoadTest(load: LoadTestOptions) {
  log('filling a bare socket.io server');
  const bare = await fillBare(load);
  const site = await startDeployment();
  const { servers, balancer } = site;
  log('filling the server cluster');
  const { rooms, filling } = await fill(balancer.url, servers, load);
  const hold = (share: number) => sleep(share * load.minutes * 60_000);
  const stopTraffic = startTraffic(balancer.url, rooms);
  await hold(1 / 3);
  log('killing a server');
  const killed = await kill(site, rooms);
  await hold(1 / 6);
  log('restarting the server');
  await servers[0].start();
  const half = {
    cpu: await total(servers, cpu),
    bytes: await servers[1].metric(memory),
    ms: performance.now(),
  };
  await hold(1 / 2);
  const coresUsed = (1000 * ((await total(servers, cpu)) - half.cpu)) / (performance.now() - half.ms);
  const counts = await stopTraffic();
  const faults = await checkRooms(rooms);
  const end = {
    members: await Promise.all(servers.map((server) => server.metric('quorate_members'))),
    survivorBytes: [half.bytes, await servers[1].metric(memory)],
    redisBytesMax: Number(/used_memory_peak:(\d+)/.exec(await site.redisCommand('info', 'memory'))?.[1]),
  };
  disconnectAll(rooms);
  await site.stop();
  return { load, bare, filling, killed, coresUsed, ...counts, ...faults, end };
}
