import { nodeIdOf } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import { virtualKeys, virtualSignatures, virtualWorkerClock } from '../virtual-ports.js';
import { NodeCrypto } from './crypto.js';

test("verifies a signature only while the signer's key is known and ignores a key that does not match the id", () => {
  const time = new VirtualClock();
  const ports = { clock: virtualWorkerClock(time), signatures: virtualSignatures(time) };
  const [theirs, ours] = [virtualKeys('theirs'), virtualKeys('ours')];
  const [signer, checker] = [new NodeCrypto(theirs, ports), new NodeCrypto(ours, ports)];
  const [name, bytes] = [nodeIdOf(theirs.publicKey), Uint8Array.of(1, 2, 3)];
  const answers: (Uint8Array | boolean)[] = [];
  const next = (): Uint8Array | boolean | undefined => {
    expect(answers).toEqual([]);
    time.run();
    return answers.pop();
  };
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
  expect(isValid()).toBe(false);
  checker.addKey(name, theirs.publicKey);
  expect(isValid()).toBe(true);
  checker.removeKey(name);
  expect(isValid()).toBe(false);
});
