import type { AnyProtocol, Process } from '@quorate/protocols/core';

type AnyProcess = Process<unknown, unknown, unknown>;

/**
 * Returns a copy of the protocol in which some functions of its server or client are replaced. Tests use it
 * to inject a bug or to observe the protocol.
 */
export function withPatchedProtocolRole<Patched extends AnyProtocol>(
  protocol: Patched,
  name: 'server' | 'client',
  change: (process: AnyProcess) => Partial<AnyProcess>,
): Patched {
  const instance = protocol.instances[name];
  if (instance === undefined) throw new RangeError(`${protocol.name} has no ${name}`);
  const process = { ...instance.process, ...change(instance.process) };
  return { ...protocol, instances: { ...protocol.instances, [name]: { ...instance, process } } };
}
