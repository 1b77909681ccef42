import { type Command, type CommandResult, decodeResult } from '@quorate/protocols/commands';
import { expect, it } from 'vitest';
import { StoreContents } from './contents.js';
import { KeyValueTree } from './tree.js';

const origin = { client: 'ada', index: 2 };
const run = (contents: StoreContents, command: Command): CommandResult =>
  decodeResult(contents.execute(command, origin));
const full = { ok: false, reason: 'full' };

it('rejects a write to a full store ', () => {
  class FullTree extends KeyValueTree {
    override put(): 'full' {
      return 'full';
    }
  }
  const contents = new StoreContents(new FullTree());
  expect(run(contents, { op: 'put', path: '/b', value: 0 })).toMatchObject(full);
});
