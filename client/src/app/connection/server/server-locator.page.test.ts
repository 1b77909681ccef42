import { signalingVersion } from '@quorate/runtime/wire';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { stubLocalStorage } from '../../../../testing/live/virtual-browser.js';
import { ServerLocator } from './server-locator.js';

const [wifi, cable, hotspot] = [
  'http://10.20.0.7:3000',
  'http://192.168.7.2:3000',
  'http://172.20.10.2:3000',
];
/** The response to each URL. Other requests fail. */
const files = new Map<string, unknown>();
const setUrl = vi.fn();

function serve(folder: string, ...lanAddresses: string[]): void {
  files.set(`${folder}config.json`, { version: signalingVersion, relay: true, lanAddresses });
}

async function open(folder: string): Promise<ServerLocator> {
  vi.stubGlobal('location', new URL(folder));
  const server = new ServerLocator({ setUrl });
  await server.found;
  return server;
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
  vi.stubGlobal('fetch', async ({ href }: URL) => {
    const text = JSON.stringify(files.get(href) ?? null);
    return { status: files.has(href) ? 200 : 502, text: async () => text };
  });
  stubLocalStorage();
});

afterEach(() => {
  files.clear();
  vi.clearAllTimers();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const localhost = 'http://localhost:3000/';

it('updates the invitation address when the server moves to another Wi-Fi network', async () => {
  serve(localhost, wifi);
  const { pages } = await open(localhost);
  files.clear();
  await vi.advanceTimersByTimeAsync(3_000);
  expect(pages.value).toEqual([wifi]);
  serve(localhost, hotspot);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(pages.value).toEqual([hotspot]);
});

it('obtains a LAN address once a server that was offline responds', async () => {
  const { pages } = await open(localhost);
  serve(localhost, wifi);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(pages.value).toEqual([wifi]);
});

it("shares the user's choice of LAN address with the browser's other tabs", async () => {
  serve(localhost, wifi, cable);
  const [lobby, projector] = [await open(localhost), await open(localhost)];
  lobby.choose(cable);
  expect(lobby.pages.value).toEqual([cable, wifi]);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(projector.pages.value).toEqual([cable, wifi]);
  serve(localhost, hotspot);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(projector.pages.value).toEqual([hotspot]);
});

it('goes back to selecting the LAN address automatically when the user chooses the server’s default address', async () => {
  serve(localhost, wifi, cable);
  const lobby = await open(localhost);
  lobby.choose(cable);
  lobby.choose(wifi);
  serve(localhost, hotspot, wifi, cable);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(lobby.pages.value[0]).toBe(hotspot);
});

it.each(['http://classroom.test:4813/', 'https://school.example/quorate/', 'http://127.example/'])(
  'uses the page’s own URL %s for invitations and signaling, ignoring the LAN addresses',
  async (folder) => {
    serve(folder, wifi);
    expect((await open(folder)).pages.value).toEqual([folder]);
    expect(setUrl).toHaveBeenLastCalledWith(folder);
  },
);

it('preserves the path in the signaling server URL that a statically hosted client is configured with', async () => {
  const copy = 'https://school.example/copy/';
  files.set(`${copy}config.json`, { server: 'https://signal.example/quorate' });
  serve('https://signal.example/quorate/');
  expect((await open(copy)).pages.value).toEqual([copy]);
  expect(setUrl).toHaveBeenLastCalledWith('https://signal.example/quorate/');
});

it('finds the signaling server of a statically hosted client whose config.json failed to load at first', async () => {
  const [copy, remote] = ['https://pages.example/', 'https://quorate.example/'];
  setUrl.mockClear();
  await open(copy);
  await vi.advanceTimersByTimeAsync(10_000);
  files.set(`${copy}config.json`, { server: remote });
  serve(remote);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(setUrl.mock.calls).toEqual([[copy], [remote]]);
});
