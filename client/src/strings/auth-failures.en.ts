/** English warnings about peers that failed authentication and about packets that the relay tampered with. */
export const authFailuresEn = {
  server: 'the signaling server',
  kinds: {
    'identity-mismatch': (who: string) => `A peer claimed to be ${who}, but has a different key.`,
    'proof-invalid': (who: string) => `A peer could not prove that it is ${who}.`,
    'proof-replayed': (who: string) => `A peer replayed ${who}’s identity proof from another link.`,
    'fingerprint-swapped': (who: string) => `A third party could have intercepted the link to ${who}.`,
    'proof-refused': (who: string) => `The peer that answered as ${who} rejected this tab’s identity proof.`,
  },
  /** Warnings about a relayed packet that was tampered with. The link stays open. */
  tampered: {
    changed: (who: string) => `The server modified a packet from ${who}.`,
    late: (who: string) => `The server replayed or reordered a packet from ${who}.`,
    misdirected: (who: string) => `The server relayed a packet from another link in ${who}’s name.`,
  },
  /**
   * The sentence shown after a warning that the relay tampered with a packet. It notes that the sender could
   * have faked the tampering.
   */
  discarded: (who: string) => `Alternatively, ${who} faked this. The packet was discarded.`,
  /**
   * The sentence shown after a warning that a peer failed authentication. `by` is the server or tab that
   * relayed the signaling messages.
   */
  signaledBy: (by: string) => `The signaling went through ${by}. No link was opened.`,
};
