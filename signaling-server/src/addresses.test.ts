import { get } from 'node:http';
import type { NetworkInterfaceInfo } from 'node:os';
import { json } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { isLocalRequest, type ListenAddress, listLanUrls } from './addresses.js';
import {
  findSourceAddress,
  type NetworkInterfaceMap,
  NetworkMonitor,
  type NetworkSnapshot,
} from './network.js';
import { openRoom, retryUntilPasses, startServer } from './testing/tabs.js';

const listenAddress: ListenAddress = { scheme: 'http', host: '0.0.0.0', port: 3000, names: [] };
const noMac = '00:00:00:00:00:00';

function nic(address: string, mac = 'a4:83:e7:01:02:03', internal = false): NetworkInterfaceInfo[] {
  const common = { address, netmask: '255.255.255.0', mac, internal, cidr: null };
  return [address.includes(':') ? { ...common, family: 'IPv6', scopeid: 0 } : { ...common, family: 'IPv4' }];
}

describe('listLanUrls', () => {
  const wifi = '203.0.113.9';

  it.each<[string, NetworkInterfaceMap, string[]]>([
    ['an adapter with an unknown name', { misc0: nic('10.5.0.2'), wlan0: nic(wifi) }, [wifi]],
    ['a second physical adapter', { eth0: nic('192.168.7.2'), wlan0: nic(wifi) }, [wifi]],
    [
      'a cable, although the default route is on a Hyper-V switch',
      { Ethernet: nic('10.5.0.2'), 'vEthernet (External)': nic(wifi) },
      [wifi],
    ],
    ['LXD, without a default route', { lxdbr0: nic('10.5.0.2'), wlan0: nic(wifi) }, []],
    ['VirtualBox', { 'VirtualBox Host-Only Network': nic('192.168.56.2'), 'Wi-Fi': nic(wifi) }, []],
    [
      'VirtualBox under a generic name',
      { 'Ethernet 2': nic('192.168.56.2', '0a:00:27:00:00:0c'), 'Wi-Fi': nic(wifi) },
      [],
    ],
    ['VMware', { 'VMware Network Adapter VMnet8': nic('192.168.80.2'), 'Wi-Fi': nic(wifi) }, []],
    ['a macOS bridge', { bridge100: nic('192.168.64.1'), en0: nic(wifi) }, []],
    ['a VPN with the default route', { utun4: nic('10.8.0.2'), en0: nic(wifi) }, ['10.8.0.2']],
    ['a VPN with an unknown name', { NordLynx: nic('10.8.0.2', noMac), 'Wi-Fi': nic(wifi) }, ['10.8.0.2']],
    ['Cisco’s VPN', { 'Ethernet 3': nic('10.8.0.2', '00:05:9a:3c:7a:00'), 'Wi-Fi': nic(wifi) }, ['10.8.0.2']],
  ])('ranks the Wi-Fi address above %s, and lists both', (_, interfaces, routed) => {
    expect(listLanUrls(listenAddress, interfaces, routed)).toEqual([
      `http://${wifi}:3000`,
      expect.any(String),
    ]);
  });

  it('prefers the machine’s own hotspot to a container bridge', () => {
    expect(listLanUrls(listenAddress, { docker0: nic('172.17.0.1'), wlan0: nic('10.42.0.1') })[0]).toBe(
      'http://10.42.0.1:3000',
    );
  });

  it('omits addresses that other machines cannot reach', () => {
    const interfaces = {
      lo: nic('127.0.0.1', noMac, true),
      en1: nic('169.254.7.7'),
      en0: [...nic('192.0.0.2'), ...nic('fe80::1'), ...nic('2001:db8::7')],
    };
    const routed = ['192.0.0.2', '2001:db8::7'];
    expect(listLanUrls(listenAddress, interfaces, routed)).toEqual([]);
    expect(listLanUrls({ ...listenAddress, host: '::' }, interfaces, routed)).toEqual([
      'http://[2001:db8::7]:3000',
    ]);
  });

  it('advertises the configured host or certificate name instead of the interface addresses', () => {
    const interfaces = { wlan0: nic(wifi) };
    expect(listLanUrls({ ...listenAddress, host: '10.1.2.3' }, interfaces)).toEqual(['http://10.1.2.3:3000']);
    expect(listLanUrls({ ...listenAddress, host: '127.0.0.1' }, interfaces)).toEqual([]);
    const certified: ListenAddress = {
      ...listenAddress,
      scheme: 'https',
      port: 443,
      names: ['localhost', 'school.example'],
    };
    expect(listLanUrls(certified, interfaces)).toEqual(['https://school.example']);
  });
});

it('finds the source address that the operating system would use to reach a destination', async () => {
  expect(await findSourceAddress('127.0.0.1')).toBe('127.0.0.1');
});

it("does not treat a request for localhost as local if it arrives through a container's port forwarding", () => {
  expect(isLocalRequest('172.17.0.1', 'localhost:3000')).toBe(false);
  expect(isLocalRequest('::ffff:127.0.0.1', 'localhost:3000')).toBe(true);
});

it('keeps the last known addresses when listing the network interfaces fails', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const network: NetworkSnapshot = { interfaces: { wlan0: nic('10.20.0.7') }, routed: [] };
  const read = vi
    .fn<() => Promise<NetworkSnapshot>>()
    .mockResolvedValueOnce(network)
    .mockRejectedValue(new Error('EACCES'));
  const [onChange, onError] = [vi.fn(), vi.fn()];
  const monitor = new NetworkMonitor({ read, onChange, onError });
  await monitor.start();
  await vi.advanceTimersByTimeAsync(5_000);
  monitor.stop();
  expect([monitor.current, onChange.mock.calls.length, onError.mock.calls.length]).toEqual([network, 0, 1]);
});

describe('LAN addresses of a running server', () => {
  const networkAt = (address: string): NetworkSnapshot => ({
    interfaces: { wlan0: nic(address) },
    routed: [address],
  });
  const configAt = (url: string, headers = {}) =>
    new Promise((resolve, reject) =>
      get(`${url}/config.json`, { headers }, (response) => resolve(json(response))).on('error', reject),
    );

  it('are updated everywhere they are advertised after the Wi-Fi network changes', async () => {
    let network = networkAt('10.20.0.7');
    const onAddressChange = vi.fn();
    const server = await startServer({ host: '0.0.0.0', readNetwork: async () => network, onAddressChange });
    const onIceServers = vi.fn();
    (await openRoom(server, 'ann')).tabs[0].socket.on('iceServers', onIceServers);
    network = networkAt('172.20.10.2');
    await retryUntilPasses(() =>
      expect(onIceServers).toHaveBeenCalledWith([{ urls: expect.stringContaining('stun:172.20.10.2:') }]),
    );
    expect(onAddressChange).toHaveBeenCalledOnce();
    expect(await configAt(server.url)).toMatchObject({ lanAddresses: [`http://172.20.10.2:${server.port}`] });
  });

  it('are not revealed to a request for a hostname other than localhost', async () => {
    const server = await startServer({ host: '0.0.0.0', readNetwork: async () => networkAt('10.20.0.7') });
    expect(await configAt(server.url, { host: 'classroom.test:4813' })).toMatchObject({ lanAddresses: [] });
  });
});
