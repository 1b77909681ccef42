import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { normaliseRoomCode } from '@quorate/shared/wire';
import { type Findings, HostCheck, PhoneCheck, type Places, placesOf } from '../check/index.js';
import { recall, remember } from '../choices.js';
import { Signaling } from '../mesh/index.js';
import { createVisitor } from '../node/index.js';
import { type CheckPage, keepAwake, staysOn } from '../views/index.js';
import { browserName } from './browser-name.js';
import { PageServer } from './server/page-server.js';
import { seatProver } from './signatures.js';

const deviceKey = 'quorate.check-device';

/**
 * Starts the network check that the URL requests: `?host=1` opens one and `?room=CODE` joins one. Any other
 * URL shows a page that offers both.
 */
export async function openCheck(search: string): Promise<CheckPage> {
  const params = new URLSearchParams(search);
  const code = params.get('room');
  if (code === null && params.get('host') !== '1') return { page: 'doors' };
  const visitor = await createVisitor();
  const signaling = new Signaling();
  signaling.proveBy(seatProver(visitor));
  const screen = keepScreenOn();
  if (code === null)
    return { page: 'host', check: new HostCheck(signaling, visitor.nodeId, findPlaces(signaling)) };
  const device = recall(deviceKey) ?? (await createVisitor()).nodeId;
  remember(deviceKey, device);
  const phone = { nodeId: visitor.nodeId, device, browser: browserName(navigator.userAgent), screen };
  return {
    page: 'phone',
    check: new PhoneCheck(signaling, normaliseRoomCode(code), phone, findPlaces(signaling)),
  };
}

/** Requests the screen wake lock, as a room does, and returns a signal with the result. */
function keepScreenOn() {
  const isAnswered = signal(false);
  void keepAwake().then(() => {
    isAnswered.value = true;
  });
  return computed((): Findings['screen'] | undefined => {
    if (!isSecureContext) return 'needs-https';
    if (!('wakeLock' in navigator)) return 'missing';
    if (!isAnswered.value) return undefined;
    return staysOn.value ? 'ok' : 'refused';
  });
}

/** Resolves to the addresses for phones once the signaling server has been located. */
async function findPlaces(signaling: Signaling): Promise<ReadonlySignal<Places>> {
  const server = new PageServer(signaling, new URL('..', window.location.href));
  const url = await server.found;
  return computed(() => placesOf(window.location.href, url, server.lanAddresses.value));
}
