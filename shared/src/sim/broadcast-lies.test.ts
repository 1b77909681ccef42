import { describe, expect, test } from 'vitest';
import { ReportJudge } from '../check/index.js';
import { type AnyProtocol, instancesAt } from '../core/index.js';
import { Contradictions } from '../evidence/index.js';
import { runnableProtocols } from '../facts.js';
import type { Strategy } from '../faults/index.js';
import { findProtocol } from '../registry.js';
import { encodeValue } from '../wire/index.js';
import { Lab, labRun } from './testing/index.js';

function known(name: string): AnyProtocol {
  const protocol = findProtocol(name);
  if (protocol === null) throw new Error(`there is no ${name}`);
  return protocol;
}

/** Runs four nodes, the first of which is Byzantine and broadcasts a message. */
function told(name: string, strategy: Strategy) {
  const protocol = known(name);
  const options = protocol.parseOptions({});
  const lab = new Lab({ nodes: 4 });
  for (const node of lab.nodes) {
    node.boot();
    lab.startRun(node, { protocol, options, instances: instancesAt(protocol, true) });
  }
  lab.run(2_000);
  const liar = lab.node(1);
  liar.host.lie(labRun, { strategies: [strategy], plan: 1, club: [liar.id] });
  liar.request('propose', encodeValue('meet at 5'));
  lab.run(5_000);
  const events = lab.nodes.flatMap(({ trace }) => trace);
  const judge = new ReportJudge(protocol.rules.ofReports?.(options) ?? []);
  for (const event of events) judge.take(event);
  return {
    texts: lab.nodes.map((node) => node.traced('delivery').map(({ preview }) => preview)),
    failures: lab.nodes.flatMap(({ failures }) => failures),
    broken: judge
      .verdict(new Set([liar.id]))
      .rules.flatMap(({ rule, verdict }) => (verdict === 'broken' ? [rule] : [])),
    evidence: new Contradictions().take(events),
  };
}

describe.each(runnableProtocols('broadcast'))('%s broadcast', (name) => {
  test('an equivocating origin makes correct nodes deliver different payloads under one id, and is detected', () => {
    const { texts, failures, broken, evidence } = told(name, 'equivocating');
    expect(texts[0]).toEqual(['meet at 5']);
    // Each correct node delivers once, but they disagree.
    expect(texts.slice(1).map(({ length }) => length)).toEqual([1, 1, 1]);
    expect(new Set(texts.slice(1).flat())).toEqual(new Set(['meet at 4', 'meet at 5']));
    expect(broken).toEqual(['integrity']);
    expect(evidence).toMatchObject([{ sender: 'n1', slot: 'broadcast 1/1' }]);
    expect(failures).toEqual([]);
  });

  test('an origin that only replays messages is not accused', () => {
    const { texts, broken, evidence } = told(name, 'replay');
    expect(texts).toEqual(Array(4).fill(['meet at 5']));
    expect({ broken, evidence }).toEqual({ broken: [], evidence: [] });
  });
});
