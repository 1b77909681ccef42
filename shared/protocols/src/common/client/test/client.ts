import {
  encodeTestPayload,
  formatEffects,
  ProcessHarness,
  type TestEvent,
} from '../../../../testing/index.js';
import { decodeLogCommand, encodeAnswer } from '../../../commands/index.js';
import { type Effect, parseNamedOptions } from '../../../core/index.js';
import { leaderBasedClientProcess } from '../client.js';
import type { ClientState } from '../client-state.js';
import type { ClientMessage, ClientRequest, ClientResponse } from '../messages.js';
import { type ClientOptions, clientLimits, clientOptionSpecs } from '../options.js';

const firstIncarnationBase = 2 ** 32;
export const encodeTextResult = (text: string): Uint8Array =>
  encodeAnswer({ kind: 'result', result: encodeTestPayload(text) });
export const nextSession = 9;
export const sessionExpiredResult = encodeAnswer({ kind: 'session-expired', nextSession });

/** Starts a client at time 0, with the default options except for those given. */
export function startClient(
  given: Partial<ClientOptions>,
  voters: readonly string[],
  self = 'z',
): ProcessHarness<ClientState, ClientMessage> {
  const options = parseNamedOptions('client', { ...clientOptionSpecs, ...clientLimits }, {});
  const client = new ProcessHarness<ClientState, ClientMessage>(leaderBasedClientProcess, {
    self,
    voters,
    options: { ...options, ...given },
    clock: { nowMs: 0 },
  });
  client.boot();
  return client;
}

/**
 * A test harness that feeds events to a client and returns the client's output as lines of text. Request ids
 * in that text are renumbered to start at 1.
 */
export class TestClient {
  readonly harness: ProcessHarness<ClientState, ClientMessage>;

  constructor(given: Partial<ClientOptions> = {}, self = 'z') {
    this.harness = startClient({ retryMinMs: 100, retryMaxMs: 400, ...given }, ['s1', 's2', 's3'], self);
  }

  get state(): ClientState {
    return this.harness.state;
  }

  step(event: TestEvent<ClientMessage>): readonly string[] {
    return this.harness.step(event).map(formatEffect);
  }

  write(request: number, operation = encodeTestPayload('w')): readonly string[] {
    return this.step({ type: 'propose', request, operation });
  }

  read(request: number, text = 'r'): readonly string[] {
    return this.step({ type: 'read', request, operation: encodeTestPayload(text) });
  }

  receive(from: string, leader: string | null, ...responses: readonly ClientResponse[]): readonly string[] {
    const numbered = responses.map((response) => ({
      ...response,
      request: firstIncarnationBase + response.request,
    }));
    return this.step({
      type: 'deliver',
      from,
      message: { type: 'clientResponses', applied: 0, leader, responses: numbered },
    });
  }

  wake(afterMs: number): readonly string[] {
    return this.harness.fire('retry', afterMs).map(formatEffect);
  }
}

function formatEffect(effect: Effect<ClientMessage>): string {
  if (effect.type !== 'send') return formatEffects([effect])[0] ?? '';
  const { to, message } = effect;
  if (message.type === 'controlRequest')
    return `${to} <- ${message.request - firstIncarnationBase} ${message.action.kind}`;
  return message.type === 'clientRequests'
    ? `${to} <- ${message.requests.map(formatRequest).join(', ')}`
    : message.type;
}

/**
 * Formats a client request as text. For a write, it includes the write's sequence number and the lowest
 * sequence number that is still unanswered.
 */
function formatRequest({ request, mode, body }: ClientRequest): string {
  const command = mode === 'read' ? null : decodeLogCommand(body);
  if (command === null)
    return `${request - firstIncarnationBase} ${mode}${body.length === 1 ? '' : ` of ${body.length} bytes`}`;
  return `${request - firstIncarnationBase} write ${command.sequence} from ${command.firstUnanswered}`;
}

export const okResponse = (request: number, answer: Uint8Array): ClientResponse => ({
  request,
  status: 'ok',
  result: answer,
});
export const retryResponse = (request: number): ClientResponse => ({ request, status: 'retry' });
export const busyResponse = (request: number): ClientResponse => ({ request, status: 'busy' });
export const peerUpAction = (peer: string) => (z: TestClient) => z.step({ type: 'peerUp', peer });
export const peerDownAction = (peer: string) => (z: TestClient) => z.step({ type: 'peerDown', peer });
export function createClientWithSession(given: Partial<ClientOptions> = {}): TestClient {
  const z = new TestClient(given);
  z.write(1);
  z.receive('s1', 's1', okResponse(1, encodeTextResult('x')));
  return z;
}

export const createLeadershipTransferEvent = (request: number): TestEvent<ClientMessage> => ({
  type: 'control',
  request,
  action: { kind: 'transferLeadership', to: 's2' },
});
