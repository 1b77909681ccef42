import { deriveNodeId } from '@quorate/runtime/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import {
  createFakeKeyPair,
  createFakeSignatureScheme,
  createNodeAdmission,
  createVirtualWorkerClock,
} from '../../../testing/node/virtual-ports.js';
import { NodeCrypto } from './crypto.js';

const [ada, jun] = [createFakeKeyPair('ada'), createFakeKeyPair('jun')];
const admitted = createNodeAdmission(ada);

/** Returns a function that makes Ada sign a statement, and returns whether Jun accepts it. */
function createExchange() {
  const time = new VirtualClock();
  const ports = { clock: createVirtualWorkerClock(time), signatures: createFakeSignatureScheme(time) };
  const [sender, checker] = [new NodeCrypto(ada, ports), new NodeCrypto(jun, ports)];
  checker.admission = createNodeAdmission(jun);
  return (instance: string, admission: NodeCrypto['admission'], signer = ada): boolean | undefined => {
    const bytes = Uint8Array.of(1, 2, 3);
    const verdicts: boolean[] = [];
    const check = (signature: Uint8Array): void =>
      checker.verify(
        deriveNodeId(signer.publicKey),
        bytes,
        signature,
        (isValid) => verdicts.push(isValid),
        instance,
      );
    sender.admission = admission;
    sender.sign(bytes, check, instance);
    time.run();
    return verdicts[0];
  };
}

test.each(['server', 'client'])(
  'accepts the signature of an unknown %s only under its own id',
  (instance) => {
    const isAccepted = createExchange();
    expect([isAccepted(instance, admitted), isAccepted(instance, admitted, jun)]).toEqual([true, false]);
  },
);

test.each([
  ['missing', null],
  ['self-signed', createNodeAdmission(ada, 'ada')],
  ['borrowed', createNodeAdmission(jun)],
  ['altered', { ...admitted, ticket: { ...admitted.ticket, epoch: 1 } }],
])('rejects a client whose ticket is %s, even after it has shown a valid one', (_, admission) => {
  const isAccepted = createExchange();
  expect([admission, admitted, admission].map((each) => isAccepted('client', each))).toEqual([
    false,
    true,
    false,
  ]);
});
