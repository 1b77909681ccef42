import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import type { Stores } from '../../workbench/stores/index.js';
import { sendSelectedPanel } from './ProjectedPanel.js';

test.each([
  ['the host', true, { name: 'events', data: null }],
  ['a co-host', false, null],
])(
  '%s (host: %s) projects %j for a stored preference, and then the panel that they select',
  (_, isHost, first) => {
    const setProjectorPanel = vi.fn();
    const room = { info: signal({ host: isHost, lesson: null }), setProjectorPanel };
    const navigation = { panel: signal('events'), groupPage: signal(null) };
    const stop = sendSelectedPanel({ room, navigation } as unknown as Stores);
    navigation.panel.value = 'messages';
    stop();
    expect(setProjectorPanel.mock.calls).toEqual([[first], [{ name: 'messages', data: null }]]);
  },
);
