import { listProtocolNames } from '@quorate/protocols/manifest';
import type { TraceEvent } from '@quorate/runtime/trace';
import { faultKinds, findSimulatedProtocol, runSeedSimulation } from '@quorate/simulator';
import { expect, test } from 'vitest';
import { toEventLogItem } from '../cluster/state/view-state/event-log.js';
import { getProtocolView, protocolViews } from './registry.js';

test('throws a clear error for an unknown protocol', () => {
  for (const name of ['epaxos', 'constructor'])
    expect(() => getProtocolView(name)).toThrow(`This version of Quorate has no protocol named "${name}".`);
});

test.each(listProtocolNames())(
  '%s: has text for every role, note, timer and state field in a simulated run',
  (name) => {
    const protocol =
      findSimulatedProtocol(name) ?? expect.fail(`The simulator has no protocol named ${name}.`);
    const { trace, text, isFieldHidden } = protocolViews[name];
    const [codes, roles] = [new Set<string>(), new Set<string>()];
    const [timers, fields] = [new Set<string>(), new Set<string>()];
    const onTrace = (events: readonly TraceEvent[]): void => {
      for (const event of events) {
        const item = toEventLogItem(trace, event, 0);
        if (item !== null && (event.type === 'note' || event.type === 'role')) codes.add(item.code);
        if (event.type === 'role' && event.instance === 'server') roles.add(event.role);
        if (event.type !== 'state' || event.instance !== 'server') continue;
        for (const timer of Object.keys(event.timers)) timers.add(timer);
        for (const field of Object.keys(event.observation.detail)) fields.add(field);
      }
    };
    runSeedSimulation({ protocol, nodes: 4, seed: 1, steps: 1_000, faults: new Set(faultKinds), onTrace });
    expect(Object.keys(text.value.events)).toEqual(expect.arrayContaining([...codes]));
    expect(Object.keys(text.value.roles)).toEqual(expect.arrayContaining([...roles]));
    expect([...timers].filter((timer) => !(timer in text.value.timers))).toEqual([]);
    // The inspector labels the count for each sender of broadcasts itself.
    const shown = [...fields].filter(
      (field) => !isFieldHidden?.(field, true) && !field.startsWith('delivered of '),
    );
    expect(shown.filter((field) => !(field in text.value.fields))).toEqual([]);
  },
);
