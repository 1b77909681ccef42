import type { Invariant } from '@quorate/protocols/core';

/** Descriptions of the invariants that the simulator checks for every protocol. */
const builtInDescriptions: { readonly [invariant: string]: string } = {
  'node-assertion': "No assertion in a node's code fails.",
  'equal-stores': 'Applying the same entries produces the same store.',
  durability: 'Acknowledged disk writes survive a crash.',
  'false-evidence': 'No evidence of equivocation names a correct node.',
  'fresh-reads': 'A read reflects everything that was committed before it was submitted.',
  'lease-exclusivity': 'No node becomes leader while another holds a lease.',
  'fifo-client-order': "A client's requests execute in the order in which it submitted them.",
  administrators: 'Only administrators can change the voters.',
  linearizability:
    'Every command appears to take effect at one instant between its request and its response.',
  progress: 'Requests are answered while a majority is up and connected.',
  convergence: 'Every connected correct replica executes what was committed, even without further requests.',
  quiescence: 'An idle cluster sends little more than heartbeats.',
};

/**
 * Returns the human-readable statement of a protocol or simulator invariant, or an empty string for an
 * unknown name.
 */
export function describeInvariant(invariants: readonly Invariant[], invariantName: string): string {
  return (
    invariants.find(({ name }) => name === invariantName)?.description ??
    builtInDescriptions[invariantName] ??
    ''
  );
}
