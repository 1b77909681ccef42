import { listTraceInvariants } from '@quorate/checkers/registry';
import { TraceInvariantChecker } from '@quorate/checkers/traces';
import { getProcessNamesForNode } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { findManifest, listProtocolNames, type ProtocolName } from '@quorate/protocols/manifest';
import { UnsignedEquivocationDetector } from '@quorate/runtime/evidence';
import { describe, expect, test } from 'vitest';
import { harnessRunId, RuntimeHarness } from '../../testing/runtime/index.js';
import { simulatedProtocols } from '../simulated.js';

/** Runs four nodes, the first of which is Byzantine and broadcasts a message. */
function broadcastFromByzantine(name: ProtocolName) {
  const protocol = simulatedProtocols[name];
  const options = protocol.parseOptions({});
  const harness = new RuntimeHarness({ nodes: 4 }).start(
    { protocol, options, instances: getProcessNamesForNode(protocol, true) },
    2_000,
  );
  const byzantineNode = harness.n1;
  byzantineNode.runtime.setByzantine(harnessRunId, {
    strategies: ['equivocating'],
    plan: 1,
    colluders: [byzantineNode.id],
  });
  byzantineNode.request('propose', encodeValue('meet at 5'));
  harness.run(5_000);
  const events = harness.nodes.flatMap(({ trace }) => trace);
  const checker = new TraceInvariantChecker(listTraceInvariants(name, options));
  for (const event of events) checker.add(event);
  return {
    texts: harness.nodes.map((node) => node.traced('delivery').map(({ preview }) => preview)),
    failures: harness.nodes.flatMap(({ failures }) => failures),
    violated: checker
      .verdict(new Set([byzantineNode.id]))
      .invariants.flatMap(({ invariant, verdict }) => (verdict === 'violated' ? [invariant] : [])),
    evidence: new UnsignedEquivocationDetector().addEvents(events),
  };
}

const protocolsWithMutator = listProtocolNames('broadcast').filter(
  (name) => findManifest(name)?.byzantineStrategies !== undefined,
);

describe.each(protocolsWithMutator)('%s broadcast', (name) => {
  test('an equivocating sender makes correct nodes deliver different payloads for one message id', () => {
    const { texts, failures, violated, evidence } = broadcastFromByzantine(name);
    expect(texts[0]).toEqual(['meet at 5']);
    // Each correct node delivers once, but they disagree.
    expect(texts.slice(1).map(({ length }) => length)).toEqual([1, 1, 1]);
    expect(new Set(texts.slice(1).flat())).toEqual(new Set(['meet at 4', 'meet at 5']));
    expect(violated).toEqual(['integrity']);
    expect(evidence).toMatchObject([{ sender: 'n1', slot: 'broadcast 1/1' }]);
    expect(failures).toEqual([]);
  });
});
