/** Returns the code by which a person recognises a claimant's screen. A key with a given code takes 2^40 tries to find. */
export function formatClaimCode(node: string): string {
  return `${node.slice(0, 4)}\u00a0${node.slice(4, 8)}`.toUpperCase();
}
