import { createHash, createPrivateKey, createPublicKey, type KeyObject, sign } from 'node:crypto';
import {
  type Applicant,
  type ApplyRequest,
  type Credentials,
  deriveNodeId,
  encodeCoHostList,
  encodeMembershipChallenge,
  encodePolicy,
  encodeTicket,
  type MembershipProof,
  type RoomPolicy,
  type Ticket,
} from '../src/wire/index.js';

/** The PKCS #8 encoding of an Ed25519 private key, up to its seed. */
const pkcs8Prefix = Buffer.from('302e020100300506032b657004220420', 'hex');

let admissions = 0;

/** A real Ed25519 key that signs everything that a tab presents to the signaling server. */
export class TestMember {
  readonly nodeId: string;
  readonly publicKey: string;
  readonly #privateKey: KeyObject;

  /** The same `seed` gives the same key. */
  constructor(
    readonly name: string,
    seed = name,
  ) {
    const key = Buffer.concat([pkcs8Prefix, createHash('sha256').update(seed).digest()]);
    this.#privateKey = createPrivateKey({ key, format: 'der', type: 'pkcs8' });
    const publicKey = Buffer.from(
      createPublicKey(this.#privateKey).export({ format: 'jwk' }).x ?? '',
      'base64url',
    );
    this.publicKey = publicKey.toString('hex');
    this.nodeId = deriveNodeId(publicKey);
  }

  get applicant(): Applicant {
    return { nodeId: this.nodeId, name: this.name, watch: false };
  }

  prove(connection = ''): MembershipProof {
    return { publicKey: this.publicKey, signature: this.#sign(encodeMembershipChallenge(connection)) };
  }

  createApplication(code: string, connection?: string): ApplyRequest {
    return { code, hostKey: null, ...this.applicant, proof: this.prove(connection) };
  }

  /** Returns this member's credentials as the host of a new room. */
  createRoom(code: string): Credentials {
    const policy = this.signPolicy({
      code,
      host: this.nodeId,
      coHostList: this.signCoHostList(code, 1, []),
      version: 0,
      changedAtMs: 1,
      ended: false,
      admission: { locked: false, epoch: 0, listed: [], formerCoHosts: [] },
      removed: [],
      digest: '0'.repeat(64),
    });
    return this.admit(policy, this.applicant);
  }

  /** Returns the credentials that result from an accepted application. */
  accept({ ticket, policy }: { readonly ticket: Ticket | null; readonly policy: RoomPolicy }): Credentials {
    return ticket === null ? this.admit(policy, this.applicant) : { ticket, policy };
  }

  signCoHostList(code: string, version: number, coHosts: string[]): RoomPolicy['coHostList'] {
    return {
      version,
      coHosts,
      key: this.publicKey,
      signature: this.#sign(encodeCoHostList(code, { version, coHosts })),
    };
  }

  /** Signs the policy that follows `base`, whether or not this member may. */
  signPolicy(base: Omit<RoomPolicy, 'key' | 'signature'>, change: Partial<RoomPolicy> = {}): RoomPolicy {
    const policy = { ...base, version: base.version + 1, ...change, key: this.publicKey };
    return { ...policy, signature: this.#sign(encodePolicy(policy)) };
  }

  /** Issues a ticket, whether or not this member may. */
  admit(policy: RoomPolicy, applicant: Applicant & Partial<Ticket>): Credentials {
    admissions += 1;
    const ticket = { admittedMs: admissions, epoch: policy.admission.epoch, ...applicant };
    return {
      policy,
      ticket: { ...ticket, issuer: this.publicKey, signature: this.#sign(encodeTicket(policy, ticket)) },
    };
  }

  #sign(bytes: Uint8Array): string {
    return sign(null, bytes, this.#privateKey).toString('hex');
  }
}
