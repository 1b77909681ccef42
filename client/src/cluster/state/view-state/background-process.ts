import { clientInstanceName, type InstanceName, serverInstanceName } from '@quorate/shared/core';

/**
 * Returns whether the name belongs to one of a node's background processes, such as its failure detector,
 * rather than to the protocol's server or client.
 */
export function isBackgroundProcess(instance: InstanceName): boolean {
  return instance !== serverInstanceName && instance !== clientInstanceName;
}
