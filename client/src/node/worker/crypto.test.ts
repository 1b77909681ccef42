import { nodeIdOf } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import { virtualKeys, virtualSignatures, virtualWorkerClock } from '../virtual-ports.js';
import { KeyCrypto } from './crypto.js';

test("verifies a signature only while the signer's key is known and ignores a key that does not match the id", () => {
  const time = new VirtualClock();
  const ports = { clock: virtualWorkerClock(time), signatures: virtualSignatures(time) };
  const [theirs, ours] = [virtualKeys('theirs'), virtualKeys('ours')];
  const [signer, checker] = [new KeyCrypto(theirs, ports), new KeyCrypto(ours, ports)];
  const [name, bytes] = [nodeIdOf(theirs.publicKey), Uint8Array.of(1, 2, 3)];
  const answers: (Uint8Array | boolean)[] = [];
  const next = (): Uint8Array | boolean | undefined => {
    expect(answers).toEqual([]);
    time.run();
    return answers.pop();
  };
  signer.sign(bytes, (signature) => answers.push(signature));
  const signature = next();
  const holds = (): unknown => {
    checker.verify(name, bytes, signature instanceof Uint8Array ? signature : bytes, (held) =>
      answers.push(held),
    );
    return next();
  };
  expect(holds()).toBe(false);
  checker.learn(name, ours.publicKey);
  expect(holds()).toBe(false);
  checker.learn(name, theirs.publicKey);
  expect(holds()).toBe(true);
  checker.forget(name);
  expect(holds()).toBe(false);
});
