import { expect, it } from 'vitest';
import { ephemeralsMax } from './bounds.js';
import { type Command, type CommandResult, decodeResult, storeLimits } from './command.js';
import { Contents } from './contents.js';
import { Tree } from './tree.js';

const by = { client: 'ada', session: 1, index: 2 };
const run = (contents: Contents, command: Command): CommandResult =>
  decodeResult(contents.carryOut(command, by));
const full = { ok: false, reason: 'full' };

it('rejects writes to a full tree, without firing watches or recording an owner', () => {
  class FullTree extends Tree {
    override put(): null {
      return null;
    }
  }
  const contents = new Contents(new FullTree());
  contents.belongings.watch('value /b', { ...by, session: 9 }, undefined);
  expect(run(contents, { op: 'put', path: '/b', value: 0 })).toMatchObject(full);
  expect(run(contents, { op: 'create', path: '/b', value: 0, ephemeral: true })).toMatchObject(full);
  expect(contents.belongings.expiring()).toMatchObject([{ session: 9 }]);
});

it('rejects an ephemeral entry beyond the limit of its session', () => {
  const contents = new Contents();
  for (let i = 0; i < ephemeralsMax; i++) contents.belongings.own(`/${i}`, by, undefined);
  expect(run(contents, { op: 'create', path: '/a', value: 0, ephemeral: true })).toMatchObject(full);
});

it('watches the value, but not the children, of a path with too many children to list', () => {
  const contents = new Contents();
  for (let i = 0; i <= storeLimits.listPathsMax; i++) contents.tree.put(`/a/${i}`, 0);
  expect(() => run(contents, { op: 'watch', path: '/a', of: 'children' })).toThrow('list a deeper path');
  expect(contents.belongings.expiring()).toEqual([]);
  expect(run(contents, { op: 'watch', path: '/a', of: 'value' }).ok).toBe(true);
});

it('rejects a sequential path that has no space for its number', () => {
  const path = `/${'x'.repeat(storeLimits.pathBytesMax - 1)}`;
  expect(() => run(new Contents(), { op: 'create', path, value: 0, sequential: true })).toThrow('too long');
});
