import {
  assert,
  emptyLogObservation,
  type MessageDisplayInfo,
  type NodeId,
  type ProcessInit,
  type Protocol,
} from '@quorate/protocols/core';
import { type CustomOptions, customManifest } from '@quorate/protocols/custom';
import { WireError } from '@quorate/protocols/encoding';
import { type Format, formatValue } from '../assignments/index.js';
import { compileProgram, type EngineInstance, Sandbox } from '../sdk/index.js';
import { type CustomMessage, ProgramNode } from './program-node.js';
import { parseTagged, requireAssignment } from './values.js';

type State = ProcessInit<CustomOptions> & { isStarted: boolean };

/**
 * The highest term, index or ballot that is accepted from a peer. It is far below the formats' limit, so that a
 * correct node that increments it is not blamed for a wrong format.
 */
const maxReceivedNumber = 2 ** 52;

const notStarted = { ...emptyLogObservation, role: '', detail: {} };

/**
 * Returns a protocol that runs users' programs for one assignment. It supports one run at a time. Throws an
 * `OptionsError` if there is no such assignment.
 *
 * Each node that starts takes one of the `instances`. If `source` cannot be loaded, or is null because the
 * user has written none, the node stops and reports the reason. A string `source` is compiled on this thread,
 * which hostile code can block, so a page must pass a script that a worker has compiled.
 */
export function createCustomProtocol(
  assignment: string,
  source: string | { readonly script: string } | null,
  instances: EngineInstance[],
): Protocol<State, never, CustomMessage, CustomOptions> {
  const { messages } = requireAssignment(assignment).formats;
  const getScript = captureOutcome(() =>
    typeof source === 'string' ? compileProgram(source) : (source?.script ?? null),
  );
  const createSandbox = (): Sandbox | null => {
    const [script, instance] = [getScript(), instances.pop()];
    assert(instance !== undefined, 'there is an engine instance for each voter');
    return script === null ? null : new Sandbox(instance, script);
  };
  const sandboxes: (typeof createSandbox)[] = [];
  const nodes = new Map<NodeId, ProgramNode>();
  const nodeOf = ({ self, isStarted }: State) => (isStarted ? nodes.get(self) : undefined);
  return {
    ...customManifest,
    hasExternalState: true,
    requestTimeoutMs: 10_000,
    instances: {
      server: {
        runsAt: 'servers',
        process: {
          create: (init) => ({ ...init, isStarted: false }),
          step(state, event) {
            if (event.type === 'start') {
              const voter = state.voters.indexOf(state.self);
              sandboxes[voter] ??= captureOutcome(createSandbox);
              // A tab can run its own draft in place of the run's source.
              const isShared = source !== null && state.options.source === source;
              const runsSameCode = (node: NodeId) => isShared || nodes.has(node);
              nodes.set(
                state.self,
                new ProgramNode(state, assignment, sandboxes[voter], runsSameCode, event.disk),
              );
              state.isStarted = true;
            }
            const node = nodeOf(state);
            assert(node !== undefined, 'the first event is start');
            return node.step(event);
          },
          observe: (state) => nodeOf(state)?.observe() ?? notStarted,
          leadershipStatus: (state) => nodeOf(state)?.status ?? notStarted,
        },
      },
    },
    parseMessage(body) {
      const message = parseTagged(messages, Object(body).json);
      if (message === null) throw new WireError('malformed', `not a message of the assignment ${assignment}`);
      if (
        listKnownFields(messages, message).some(
          ([, value]) => typeof value === 'number' && value > maxReceivedNumber,
        )
      )
        throw new WireError('malformed', 'a number in the message is too large');
      return { json: JSON.stringify(message) };
    },
    senderOf: () => 'server',
    describe: (message) => describeMessage(messages, message),
    invariants: { evidenceNotes: ['output', 'rule-violated', 'program-failed'] },
  };
}

/** Runs `call` once, now. Returns a function that returns the same result or throws the same error. */
function captureOutcome<Result>(call: () => Result): () => Result {
  try {
    const result = call();
    return () => result;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

/** Returns the fields that the message's format defines, except for its type. */
function listKnownFields(formats: readonly Format[], { type, ...fields }: Record<string, unknown>) {
  const known = Object.keys(formats.find(({ entries }) => entries.type.literal === type)?.entries ?? {});
  return Object.entries(fields).filter(([name]) => known.includes(name));
}

function describeMessage(formats: readonly Format[], { json }: CustomMessage): MessageDisplayInfo {
  const { type, ...fields }: Record<string, unknown> = JSON.parse(json);
  const epoch = fields['term'] ?? fields['ballot'] ?? fields['view'];
  // Only the assignment's fields are listed, because a peer's own could make this node's trace invalid.
  const shown = listKnownFields(formats, { type, ...fields });
  const answer = shown.find(([, value]) => typeof value === 'boolean')?.[1];
  return {
    kind: String(type),
    epoch: typeof epoch === 'number' && Number.isSafeInteger(epoch) && epoch > 0 ? epoch : 0,
    entries: shown.map(([, value]) => value).find(Array.isArray)?.length ?? Number('value' in fields),
    ...(answer === undefined ? {} : { answer: answer ? 'yes' : 'no' }),
    summary: Object.fromEntries(shown.map(([name, value]) => [name, formatValue(value)])),
  };
}
