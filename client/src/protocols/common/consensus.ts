import type { ProtocolSpecificText, Wording } from '../protocol-text.js';

/** The text that every consensus protocol must define. */
export type ConsensusText = ProtocolSpecificText &
  Required<Pick<ProtocolSpecificText, 'roles' | 'indices'>> & {
    readonly wording: Pick<Wording, 'epochLabel'>;
  };
