import path from 'node:path';
import { getItemOrThrow } from '../../support/tabs.js';
import type { EmulatedWifi } from '../../support/wifi.js';
import { type ChildProcesses, findProgram } from '../peers/processes.js';
import { nodeIndexes, type ReplicatedStore, writeTimeoutMs } from './workloads.js';

/** Starts four etcd members with default settings. */
export async function startEtcdStore(
  wifi: EmulatedWifi,
  processes: ChildProcesses,
): Promise<ReplicatedStore> {
  const program = await wifi.namespaces.createLauncher(0, findProgram('etcd', '/usr/bin', 'etcd-server'));
  const getPeerUrl = (node: number): string => `http://${wifi.address}:${2400 + node}`;
  const getClientUrl = (node: number, host = wifi.address): string => `http://${host}:${2300 + node}`;
  const startMember = (node: number) =>
    processes.start(program, [
      ...['--name', `etcd-${node}`, '--data-dir', path.join(processes.folder, `etcd-${node}`)],
      // The JSON gateway connects to the listening address, which must therefore bypass the Wi-Fi.
      ...[
        '--listen-client-urls',
        getClientUrl(node, '0.0.0.0'),
        '--advertise-client-urls',
        getClientUrl(node),
      ],
      ...['--listen-peer-urls', getPeerUrl(node), '--initial-advertise-peer-urls', getPeerUrl(node)],
      ...['--initial-cluster', nodeIndexes.map((each) => `etcd-${each}=${getPeerUrl(each)}`).join()],
    ]);
  const members = nodeIndexes.map(startMember);
  const call = async (node: number, method: string, request: object) => {
    const signal = AbortSignal.timeout(writeTimeoutMs);
    const body = JSON.stringify(request);
    const response = await fetch(`${getClientUrl(node)}/v3/${method}`, { method: 'POST', body, signal });
    if (!response.ok) throw new Error(`etcd: ${await response.text()}`);
    return JSON.parse(await response.text());
  };
  return {
    write: (node) => {
      const startMs = performance.now();
      return call(node, 'kv/put', { key: btoa('/a'), value: btoa('pizza') }).then(
        () => performance.now() - startMs,
        () => null,
      );
    },
    findLeader: async () => {
      const statuses = await Promise.all(nodeIndexes.map((node) => call(node, 'maintenance/status', {})));
      return statuses
        .flatMap(({ header, leader, raftTerm }, node) =>
          header.member_id === leader ? { node, epoch: Number(raftTerm) } : [],
        )
        .sort((a, b) => b.epoch - a.epoch)[0];
    },
    kill: async (node) => {
      getItemOrThrow(members, node).kill('SIGKILL');
      return async () => {
        members[node] = startMember(node);
      };
    },
  };
}
