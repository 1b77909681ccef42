import { describe, expect, it } from 'vitest';
import { type DiskContents, emptyDisk } from '../../../core/index.js';
import { type Configuration, createConfiguration } from '../configuration.js';
import { convertDiskForUnsafeRecovery } from '../extensions/unsafe-recovery.js';
import { commandEntry, createServer, type TestServer } from './index.js';

const others: Configuration = { voters: ['a', 'b', 'c'], incoming: ['b', 'c', 'd'], learners: [] };
const snapshot = {
  index: 5,
  meta: {
    lastIncludedTerm: 2,
    configuration: { term: 2, index: 4, configuration: others },
    compactedIndex: 3,
    compactedTerm: 1,
  },
};
const survivor: DiskContents = {
  values: { hardState: { currentTerm: 7, votedFor: 'b' } },
  log: [
    { index: 4, value: { term: 2, kind: 'configuration', configuration: others } },
    { index: 5, value: commandEntry(2, 'in the snapshot') },
    {
      index: 6,
      value: { term: 3, kind: 'configuration', configuration: createConfiguration(['b', 'c', 'd']) },
    },
    { index: 7, value: commandEntry(5, 'never committed, perhaps') },
  ],
  snapshot,
};

/** Starts the only server of a new one-server cluster from `disk`. */
function startSingleVoter(disk: DiskContents): TestServer {
  const server = createServer({ voters: ['a'] });
  server.step({ type: 'start', disk });
  return server;
}

describe('forced recovery from one server’s log after the quorum is lost', () => {
  it('reports the last index, the last term and the highest index known to be committed', () => {
    expect(convertDiskForUnsafeRecovery(survivor, 'a')).toMatchObject({
      lastIndex: 7,
      lastEpoch: 5,
      committedIndex: 5,
    });
    expect(convertDiskForUnsafeRecovery(emptyDisk, 'a')).toMatchObject({
      lastIndex: 0,
      lastEpoch: 0,
      committedIndex: 0,
    });
  });

  it('keeps all indexes and replaces old configurations with no-ops', () => {
    const server = startSingleVoter(convertDiskForUnsafeRecovery(survivor, 'a').disk);
    expect(server.state.configuration).toEqual(createConfiguration(['a']));
    expect(server.state.log.entries).toEqual([
      { term: 2, kind: 'noop' },
      commandEntry(2, 'in the snapshot'),
      { term: 3, kind: 'noop' },
      commandEntry(5, 'never committed, perhaps'),
    ]);
    expect(server.state).toMatchObject({
      currentTerm: 7,
      votedFor: null,
      commitIndex: 5,
      log: { offset: 3 },
    });
  });

  it('lets the survivor elect itself and commit its whole log', () => {
    const server = startSingleVoter(convertDiskForUnsafeRecovery(survivor, 'a').disk);
    server.fire('election');
    server.completeWrite(server.state.durability.lastWrite);
    const effects = server.completeWrite(server.state.durability.lastWrite);
    expect(server.state).toMatchObject({ role: { name: 'leader' }, currentTerm: 8, commitIndex: 8 });
    const commits = effects.flatMap((effect) => (effect.type === 'commit' ? effect.entries : []));
    expect(commits.map(({ index }) => index)).toEqual([6, 7, 8]);
  });

  it('raises the current term to the last term in the log', () => {
    const disk = { ...survivor, values: {} };
    expect(convertDiskForUnsafeRecovery(disk, 'a').disk.values).toEqual({
      hardState: { currentTerm: 5, votedFor: null },
    });
  });

  it('leaves its input unchanged, and throws on invalid disk contents', () => {
    const before = structuredClone(survivor);
    convertDiskForUnsafeRecovery(survivor, 'a');
    expect(survivor).toEqual(before);
    expect(() => convertDiskForUnsafeRecovery({ ...survivor, values: { hardState: 'x' } }, 'a')).toThrow();
  });
});
