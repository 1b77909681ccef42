import { beforeEach, describe, expect, test } from 'vitest';
import { createRunEntry } from '../../../testing/room/run-entry.js';
import { createFakePageEnvironment } from '../../../testing/room/virtual-page.js';
import type { TabInfo } from '../../api/types.js';
import { ObservedRuns } from '../../monitor/observed-runs.js';
import type { DocumentChange } from '../document/changes.js';
import {
  createRoomDocument,
  findActiveRunForNode,
  findDisplayedRun,
  type RoomDocument,
  type RunEntry,
} from '../document/document.js';
import type { Room } from '../room.js';
import { RoomGroupsApi } from './groups.js';
import { RoomApiPreconditions } from './preconditions.js';

const node = (n: number): string => `node${n}`.padEnd(26, 'x');
const tab = (n: number): TabInfo => ({
  id: node(n),
  name: `tab ${n}`,
  self: n === 0,
  host: n === 0,
  coHost: false,
  watching: false,
  link: n === 0 ? 'self' : 'direct',
  presence: 'here',
  nodeState: 'idle',
  hidden: false,
  browser: '',
  roundTripMs: null,
});

const group = (number: number, ...nodes: number[]): RunEntry =>
  createRunEntry(`run${number}`, nodes.map(node), { group: number });

let requested: DocumentChange[];
let document: RoomDocument;
let canControl: boolean;
let picked: string | null;
let groups: RoomGroupsApi;

/** Sets up the host's tab (node 0) in a room of `count` tabs with the given runs. */
function room(count: number, ...runs: RunEntry[]): void {
  document = { ...createRoomDocument('maple-otter-42', node(0), 1), runs };
  const tabs = Array.from({ length: count }, (_, n) => tab(n));
  const fake: Pick<
    Room,
    'self' | 'canControl' | 'document' | 'run' | 'runInView' | 'change' | 'show' | 'page'
  > & {
    readonly info: () => { readonly tabs: readonly TabInfo[] };
    readonly reachability: Pick<Room['reachability'], 'inOrderOfJoining'>;
  } = {
    self: node(0),
    page: createFakePageEnvironment(),
    get canControl() {
      return canControl;
    },
    document,
    run: findActiveRunForNode(document, node(0)),
    get runInView() {
      return findDisplayedRun(document, node(0), picked);
    },
    info: () => ({ tabs }),
    reachability: { inOrderOfJoining: (nodes) => [...nodes] },
    change: (change, done) => {
      requested.push(change);
      done(null);
    },
    show: (run) => {
      picked = run;
    },
  };
  const preconditions = new RoomApiPreconditions();
  preconditions.room = fake as unknown as Room;
  groups = new RoomGroupsApi(preconditions, () => new ObservedRuns(node(0), () => true));
}

beforeEach(() => {
  requested = [];
  canControl = true;
  picked = null;
});

/** Returns the requested groups as lists of node numbers. */
const startedGroups = (): number[][] =>
  requested.flatMap((change) =>
    change.kind === 'split'
      ? change.runs.map(({ servers }) => servers.map((id) => Number(/\d+/.exec(id)?.[0])))
      : [],
  );

describe('splitting a room', () => {
  test('divides the tabs into equal-sized clusters and leaves the remaining tabs as observers', async () => {
    room(8);
    expect(await groups.split(3)).toHaveLength(2);
    expect(requested).toHaveLength(1);
    expect(startedGroups()).toEqual([
      [1, 2, 3],
      [4, 5, 6],
    ]);
    expect(requested[0]).toMatchObject({
      runs: [
        { group: 1, protocol: 'raft', running: true, faults: [], speed: 1 },
        { group: 2, protocol: 'raft' },
      ],
    });
  });

  test('uses only tabs that are not in a group yet', async () => {
    room(7, group(1, 0, 1, 2));
    await groups.split(3, { protocol: 'gossip' });
    expect(startedGroups()).toEqual([[3, 4, 5]]);
    expect(requested[0]).toMatchObject({ runs: [{ protocol: 'gossip' }] });
  });

  test('accepts explicit member lists', async () => {
    room(6);
    await groups.split([[node(5)], [node(4), node(0), node(2)]]);
    expect(startedGroups()).toEqual([[5], [4, 0, 2]]);
  });

  test.each<[string, unknown, unknown, string]>([
    ['too few tabs', 7, {}, 'bad-voters'],
    ['a size that tolerates no crash', 2, {}, 'bad-voters'],
    ['no size', 'five', {}, 'bad-voters'],
    ['no groups', [], {}, 'bad-voters'],
    ['an empty group', [[]], {}, 'bad-voters'],
    ['no list', [null], {}, 'bad-voters'],
    ['a tab in two groups', [[node(1)], [node(1)]], {}, 'bad-voters'],
    ['a stranger', [[node(9)]], {}, 'unknown-node'],
    ['an unknown protocol', 3, { protocol: 'telepathy' }, 'unknown-protocol'],
    ['bad options', 3, { options: { electionTimeoutMinMs: 'soon' } }, 'bad-options'],
  ])('rejects %s', async (_, how, options, code) => {
    room(6);
    await expect(groups.split(how as number, options as object)).rejects.toMatchObject({ code });
    expect(requested).toEqual([]);
  });

  test('rejects `split` and `stop` calls from a tab without permission to control the cluster', async () => {
    room(6);
    canControl = false;
    await expect(groups.split(3)).rejects.toMatchObject({ code: 'not-host' });
    await expect(groups.stop()).rejects.toMatchObject({ code: 'not-host' });
  });
});

describe('running groups', () => {
  test("the list of groups marks this tab's own group and the one that it displays", () => {
    room(6, group(2, 3, 4, 5), group(1, 0, 1, 2));
    const shown = (): unknown[] => groups.list().map(({ name, own, shown }) => [name, own, shown]);
    expect(shown()).toEqual([
      ['Group 1', true, true],
      ['Group 2', false, false],
    ]);
    groups.show('run2');
    expect(shown()).toEqual([
      ['Group 1', true, false],
      ['Group 2', false, true],
    ]);
    groups.show();
    expect(picked).toBeNull();
    expect(() => groups.show('run3')).toThrow('Run run3 is not active.');
  });

  test('stops one group or all of them', async () => {
    room(6, group(1, 0, 1, 2), group(2, 3, 4, 5), { ...group(3, 1), running: false });
    await groups.stop('run2');
    await groups.stop();
    expect(requested).toEqual([
      { kind: 'stopGroups', runs: ['run2'] },
      { kind: 'stopGroups', runs: ['run1', 'run2'] },
    ]);
    await expect(groups.stop('run3')).rejects.toMatchObject({ code: 'not-running' });
  });

  test('lists no groups when the whole room runs as one cluster', async () => {
    room(3, { ...group(1, 0, 1, 2), group: null });
    expect(groups.list()).toEqual([]);
    await expect(groups.stop()).rejects.toMatchObject({ code: 'not-running' });
  });
});
