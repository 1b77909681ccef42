import { expect, test, vi } from 'vitest';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { createRoomDocument } from '../../room/index.js';
import { getDraft, startingProgram } from '../../storage/code.js';
import { assignFirstCluster } from './hosting.js';

test('a link starts a draft only once, and only if the editor has passed it to this tab', () => {
  stubBrowser();
  vi.stubGlobal('location', { search: '?host=1&name=Ada&start=cluster&play=ping' });
  const open = () =>
    assignFirstCluster(createRoomDocument('maple-otter-42', 'ada', 0)).groupWork?.assignment?.activity;
  getDraft('ping').save({ source: 'draft' });
  expect(open()).toMatchObject({ protocol: 'raft' });
  startingProgram.save({ assignment: 'ping', source: 'draft' });
  expect(open()).toMatchObject({ protocol: 'custom', options: { source: 'draft', author: 'ada' } });
  expect(open()).toMatchObject({ protocol: 'raft' });
});
