import { clientInstanceName, type InstanceName, serverInstanceName } from '@quorate/shared/core';

/**
 * Returns whether a process instance is an auxiliary layer, such as a failure detector, instead of the
 * protocol's server or client. Its constant all-to-all heartbeats are drawn less prominently.
 */
export function isAuxiliaryInstance(instance: InstanceName): boolean {
  return instance !== serverInstanceName && instance !== clientInstanceName;
}
