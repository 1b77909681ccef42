import { deriveNodeId } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import {
  createFakeKeyPair,
  createFakeSignatureScheme,
  createVirtualWorkerClock,
} from '../../../testing/node/virtual-ports.js';
import { NodeCrypto } from './crypto.js';

test("a signature verifies only while the signer's genuine public key is registered", () => {
  const time = new VirtualClock();
  const ports = { clock: createVirtualWorkerClock(time), signatures: createFakeSignatureScheme(time) };
  const [theirs, ours] = [createFakeKeyPair('theirs'), createFakeKeyPair('ours')];
  const [signer, checker] = [new NodeCrypto(theirs, ports), new NodeCrypto(ours, ports)];
  const [name, bytes] = [deriveNodeId(theirs.publicKey), Uint8Array.of(1, 2, 3)];
  const answers: (Uint8Array | boolean)[] = [];
  const next = (): Uint8Array | boolean | undefined => {
    expect(answers).toEqual([]);
    time.run();
    return answers.pop();
  };
  // A node must verify its own statements when others forward them.
  expect(signer.publicKey(name)).toEqual(theirs.publicKey);
  signer.sign(bytes, (signature) => answers.push(signature));
  const signature = next();
  const isValid = (): unknown => {
    checker.verify(name, bytes, signature instanceof Uint8Array ? signature : bytes, (result) =>
      answers.push(result),
    );
    return next();
  };
  expect(isValid()).toBe(false);
  checker.addKey(name, ours.publicKey);
  expect([isValid(), checker.publicKey(name)]).toEqual([false, undefined]);
  checker.addKey(name, theirs.publicKey);
  expect(isValid()).toBe(true);
  checker.removeKey(name);
  expect(isValid()).toBe(false);
});
