import type { TabInfo } from '../../src/api/types.js';

/** Creates a `TabInfo` for tests. By default the tab is present, directly linked and visible. */
export function fakeTabInfo(id: string, overrides: Partial<TabInfo> = {}): TabInfo {
  return {
    id,
    name: id,
    self: false,
    host: false,
    coHost: false,
    watching: false,
    link: 'direct',
    presence: 'here',
    nodeState: 'running',
    hidden: false,
    browser: '',
    roundTripMs: null,
    ...overrides,
  };
}
