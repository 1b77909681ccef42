import { computed } from '@preact/signals';
import { combineText } from './protocol-text.js';
import type { ProtocolView } from './protocol-view.js';

/** The view of a cluster that has not run any protocol yet. It draws nothing. */
export const idleView: ProtocolView = {
  text: computed(() => combineText({ name: '', description: '' })),
  trace: {},
  figure: {
    describeNode: () => ({ role: '' }),
    describeMessage: () => ({ label: '' }),
    getLog: () => ({ length: 0, getCell: () => ({}) }),
    getLogHeading: () => '',
  },
  describeRun: () => null,
  listStored: () => [],
};
