import { expect, it } from 'vitest';
import { maxEphemeralEntries } from './bounds.js';
import { type Command, type CommandResult, decodeResult, storeLimits } from './command.js';
import { StoreContents } from './contents.js';
import { KeyValueTree } from './tree.js';

const origin = { client: 'ada', session: 1, index: 2 };
const run = (contents: StoreContents, command: Command): CommandResult =>
  decodeResult(contents.execute(command, origin));
const full = { ok: false, reason: 'full' };

it('rejects a write to a full store without any side effects', () => {
  class FullTree extends KeyValueTree {
    override put(): 'full' {
      return 'full';
    }
  }
  const contents = new StoreContents(new FullTree());
  contents.resources.watch('value /b', { ...origin, session: 9 }, undefined);
  expect(run(contents, { op: 'put', path: '/b', value: 0 })).toMatchObject(full);
  expect(run(contents, { op: 'create', path: '/b', value: 0, ephemeral: true })).toMatchObject(full);
  expect(contents.resources.expirableSessions()).toMatchObject([{ session: 9 }]);
});

it('rejects an ephemeral entry when its session already owns the maximum number', () => {
  const contents = new StoreContents();
  for (let i = 0; i < maxEphemeralEntries; i++) contents.resources.addEphemeral(`/${i}`, origin, undefined);
  expect(run(contents, { op: 'create', path: '/a', value: 0, ephemeral: true })).toMatchObject({
    reason: 'quota-exceeded',
  });
});

it("watches a path's children even if they do not fit in one result", () => {
  const contents = new StoreContents();
  for (let i = 0; i <= storeLimits.maxListPaths; i++) contents.tree.put(`/a/${i}`, 0, 'ada');
  expect(run(contents, { op: 'watch', path: '/a', of: 'children' })).toMatchObject({
    ok: true,
    hasMore: true,
  });
});

it('rejects a sequential `create` whose path would be too long with the sequence number appended', () => {
  const path = `/${'x'.repeat(storeLimits.maxPathBytes - 1)}`;
  expect(() => run(new StoreContents(), { op: 'create', path, value: 0, sequential: true })).toThrow(
    'too long',
  );
});
