import { byzantineStrategies } from '@quorate/shared/faults';
import type { QuorateApi } from '../../src/api/types.js';

export type Choose = <Item>(items: readonly Item[]) => Item;
type Method = { readonly name: string; call(...args: readonly unknown[]): unknown };

const garbage = [
  undefined,
  null,
  -1,
  0.5,
  Number.NaN,
  2 ** 53,
  true,
  '',
  'length',
  '__proto__',
  'x'.repeat(70_000),
  [],
  [[]],
  {},
  { length: 3 },
  () => undefined,
];

/** Returns every method of `window.quorate`, including those of its parts. */
export function listMethods(api: object, prefix = ''): readonly Method[] {
  return Object.entries(api).flatMap(([key, member]) =>
    typeof member === 'function'
      ? { name: prefix + key, call: member }
      : listMethods(member, `${prefix}${key}.`),
  );
}

/** Returns arguments for a method: plausible ones, garbage, or a mixture. An unlisted method gets another's. */
export function sampleArguments(api: QuorateApi, method: string, choose: Choose): readonly unknown[] {
  const { tabs, lesson, group } = api.room();
  const node = choose([api.nodeId(), choose(tabs).id]);
  const command = { op: 'put', path: '/prank', value: 'durian' };
  const fault = { kind: choose(['cut', 'drop', 'delay']), from: node, to: '*' };
  const plausible: { readonly [method: string]: readonly unknown[] } = {
    start: [{ protocol: choose(['raft', 'gossip']) }],
    stop: [],
    pause: [],
    resume: [],
    clearFaults: [],
    crash: [node],
    restart: [node],
    submit: [command],
    submitAt: [node, command],
    broadcast: ['durian'],
    propose: ['durian'],
    reconfigure: [[node]],
    transferLeadership: [node],
    step: [{ node, fire: 'election' }],
    setLessonView: [{ step: 1 }],
    setLesson: [choose([null, lesson])],
    'speed.set': [choose([1, 0.001])],
    'byzantine.add': [node, choose(byzantineStrategies)],
    'faults.add': [fault],
    'faults.replace': [[], [fault]],
    'faults.set': [[fault]],
    'breakpoints.add': [{ action: 'hold', on: { event: 'send' } }],
    'breakpoints.clear': [],
    'polls.answer': [choose([0, 1])],
    'polls.open': [{ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'tea'] }],
    'groups.setLab': [{ ...group?.lab, revision: (group?.lab?.revision ?? 0) + 1, phase: 'finished' }],
  };
  const args = plausible[method] ?? choose(Object.values(plausible));
  return choose([args, args, [...args, undefined].map((each) => choose([each, choose(garbage)]))]);
}
