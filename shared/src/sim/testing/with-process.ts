import type { AnyProtocol, Process } from '../../core/index.js';

type AnyProcess = Process<unknown, unknown, unknown>;

/**
 * Returns a copy of the protocol with one process modified, so that a test can inject a bug or observe it.
 */
export function withModifiedProcess(
  protocol: AnyProtocol,
  name: 'server' | 'client',
  change: (process: AnyProcess) => Partial<AnyProcess>,
): AnyProtocol {
  const instance = protocol.instances[name];
  if (instance === undefined) throw new RangeError(`${protocol.name} has no ${name}`);
  const process = { ...instance.process, ...change(instance.process) };
  return { ...protocol, instances: { ...protocol.instances, [name]: { ...instance, process } } };
}
