/**
 * Types for the part of simple-peer 9.11 that the mesh uses. `simple-peer-parts.ts` replaces its Node.js
 * dependencies.
 */
declare module 'simple-peer' {
  export type PeerError = Error & { readonly code?: string };

  export type PeerOptions = {
    readonly initiator: boolean;
    readonly objectMode?: boolean;
    readonly config?: RTCConfiguration;
  };

  export default class SimplePeer {
    constructor(options: PeerOptions);
    /** The underlying connection. Undefined if the browser failed to create it, and null once destroyed. */
    readonly _pc: RTCPeerConnection | null | undefined;
    readonly destroyed: boolean;
    readonly destroying: boolean;
    signal(data: unknown): void;
    destroy(error?: Error): void;
    on(event: 'signal', handler: (data: unknown) => void): this;
    on(event: 'connect' | 'close' | 'data', handler: () => void): this;
    on(event: 'error', handler: (error: PeerError) => void): this;
    on(event: 'iceStateChange', handler: (connection: string, gathering: string) => void): this;
  }
}
