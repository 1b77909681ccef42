import { emptyLogObservation } from '@quorate/shared/core';
import { listProtocolNames } from '@quorate/shared/manifest';
import { faultKinds, findSimulatedProtocol, runSeedSimulation } from '@quorate/shared/simulator';
import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { toEventLogItem } from '../model/view-state/event-log.js';
import { getProtocolView, protocolViews } from './registry.js';

test('throws a clear error for an unknown protocol', () => {
  for (const name of ['epaxos', 'constructor'])
    expect(() => getProtocolView(name)).toThrow(`This version of Quorate has no protocol named "${name}".`);
});

test.each(listProtocolNames())('%s: has text for every role and note in a simulated run', (name) => {
  const protocol = findSimulatedProtocol(name) ?? expect.fail(`The simulator has no protocol named ${name}.`);
  const { trace, text } = protocolViews[name];
  const [codes, roles] = [new Set<string>(), new Set<string>()];
  const onTrace = (events: readonly TraceEvent[]): void => {
    for (const event of events) {
      const item = toEventLogItem(trace, event, 0);
      if (item !== null && (event.type === 'note' || event.type === 'role')) codes.add(item.code);
      if (event.type === 'role' && event.instance === 'server') roles.add(event.role);
    }
  };
  runSeedSimulation({ protocol, nodes: 4, seed: 1, steps: 1_000, faults: new Set(faultKinds), onTrace });
  expect(Object.keys(text.value.events)).toEqual(expect.arrayContaining([...codes]));
  expect(Object.keys(text.value.roles)).toEqual(expect.arrayContaining([...roles]));
});

test.each(listProtocolNames())('%s: has a label for every legend item and table column', (name) => {
  const { diagram, text, tableColumnsOf } = protocolViews[name];
  expect(Object.keys(text.value.legend).sort()).toEqual(diagram.legend.map(({ label }) => label).sort());
  const numbers = tableColumnsOf({ ...emptyLogObservation, role: '', detail: {} });
  expect(text.value.columns.slice(2, -1)).toHaveLength(numbers.length);
});
