import type { Node, ProtocolDefinition, Tagged } from '@quorate/grader/sdk';

/** Maps each member of a protocol definition to the signature shown after its name, such as `()`. */
export const definitionMembers: Record<keyof ProtocolDefinition<object, object, Tagged, Tagged>, string> = {
  name: '',
  durable: '()',
  volatile: '()',
  onStart: '(node)',
  onMessage: '(node, from, message)',
  onTimer: '(node, name)',
  onRequest: '(node, request)',
  display: '(node)',
  invariants: '',
};

/** Maps each member of the `node` API to the signature shown after its name. */
export const nodeMembers: Record<keyof Node, string> = {
  id: '',
  peers: '',
  durable: '',
  volatile: '',
  send: '(to, message)',
  broadcast: '(message)',
  setTimer: '(name, delayMs)',
  clearTimer: '(name)',
  now: '()',
  random: '(min, max)',
  reply: '(requestId, result)',
  output: '(output)',
  sign: '(message)',
  verify: '(message)',
  digest: '(value)',
  log: '(...values)',
};

export type ApiMember = { readonly name: string; readonly parameters: string; readonly description: string };

/** Pairs members with their descriptions in one language. */
export function describeMembers<Name extends string>(
  members: Record<Name, string>,
  descriptions: Record<NoInfer<Name>, string>,
): ApiMember[] {
  return (Object.keys(members) as Name[]).map((name) => ({
    name,
    parameters: members[name],
    description: descriptions[name],
  }));
}
