import { expect, it } from 'vitest';
import { maxEphemeralEntries } from './bounds.js';
import { type Command, type CommandResult, decodeResult, storeLimits } from './command.js';
import { StoreContents } from './contents.js';
import { KeyValueTree } from './tree.js';

const origin = { client: 'ada', session: 1, index: 2 };
const run = (contents: StoreContents, command: Command): CommandResult =>
  decodeResult(contents.execute(command, origin));
const full = { ok: false, reason: 'full' };

it('rejects writes to a full tree, without firing watches or recording an owner', () => {
  class FullTree extends KeyValueTree {
    override put(): null {
      return null;
    }
  }
  const contents = new StoreContents(new FullTree());
  contents.resources.watch('value /b', { ...origin, session: 9 }, undefined);
  expect(run(contents, { op: 'put', path: '/b', value: 0 })).toMatchObject(full);
  expect(run(contents, { op: 'create', path: '/b', value: 0, ephemeral: true })).toMatchObject(full);
  expect(contents.resources.expirableSessions()).toMatchObject([{ session: 9 }]);
});

it('rejects an ephemeral entry beyond the limit of its session', () => {
  const contents = new StoreContents();
  for (let i = 0; i < maxEphemeralEntries; i++) contents.resources.addEphemeral(`/${i}`, origin, undefined);
  expect(run(contents, { op: 'create', path: '/a', value: 0, ephemeral: true })).toMatchObject(full);
});

it('watches the value, but not the children, of a path with too many children to list', () => {
  const contents = new StoreContents();
  for (let i = 0; i <= storeLimits.maxListPaths; i++) contents.tree.put(`/a/${i}`, 0);
  expect(() => run(contents, { op: 'watch', path: '/a', of: 'children' })).toThrow('list a deeper path');
  expect(contents.resources.expirableSessions()).toEqual([]);
  expect(run(contents, { op: 'watch', path: '/a', of: 'value' }).ok).toBe(true);
});

it('rejects a sequential path that has no space for its number', () => {
  const path = `/${'x'.repeat(storeLimits.maxPathBytes - 1)}`;
  expect(() => run(new StoreContents(), { op: 'create', path, value: 0, sequential: true })).toThrow(
    'too long',
  );
});
