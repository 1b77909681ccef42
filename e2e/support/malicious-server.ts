import type { Page, WebSocketRoute } from '@playwright/test';

/** A socket.io event between a page and the signaling server, in either direction. */
export type SignalingEvent = { readonly event: string; readonly body: Readonly<Record<string, unknown>> };

/** Rewrites a signaling event as a malicious server would. Returning null drops the event. */
export type SignalingInterceptor = (
  message: SignalingEvent,
  to: 'page' | 'server',
) => Promise<SignalingEvent | null> | SignalingEvent | null;

/** Matches a socket.io event frame, with its acknowledgement ID if it has one. */
const eventFrame = /^42(\d*)(\["[\s\S]*\])$/;
/** Matches the socket.io frame of a relay packet, whose bytes follow in the next frame. */
const packetFrame = /^451-\["relay","(\w+)"/;

/**
 * Intercepts the traffic between a page and its signaling server, to simulate a malicious server. Call it
 * before the page is opened. An asynchronous interceptor does not delay other events.
 */
export async function interceptSignaling(page: Page, intercept: SignalingInterceptor): Promise<void> {
  await page.routeWebSocket(/\/socket\.io\//, (socket) => {
    const server = socket.connectToServer();
    const answer = (frame: string): void => socket.send(frame);
    socket.onMessage((frame) => void forward(frame, 'server', server, intercept, answer));
    server.onMessage((frame) => void forward(frame, 'page', socket, intercept));
  });
}

async function forward(
  frame: string | Buffer,
  to: 'page' | 'server',
  target: WebSocketRoute,
  intercept: SignalingInterceptor,
  answer: (frame: string) => void = () => undefined,
): Promise<void> {
  // Drop relay packets, because the two tabs could otherwise connect through the relay.
  if (typeof frame !== 'string' || packetFrame.test(frame)) return;
  const [, id = '', json] = eventFrame.exec(frame) ?? [];
  if (json === undefined) return target.send(frame);
  const [event, body] = JSON.parse(json);
  const message = await intercept({ event, body: body ?? {} }, to);
  if (message !== null) target.send(`42${id}${JSON.stringify([message.event, message.body])}`);
  // Acknowledge the dropped event, because the page would resend an unacknowledged one by another route.
  else if (id !== '') answer(`43${id}[{"ok":true}]`);
}

/** A relayed packet on its way to a page. */
export type RelayPacket = { readonly from: string; readonly bytes: Buffer };

/**
 * Replaces each relayed packet for a page with the packets that `intercept` returns. Call it before the page
 * is opened.
 */
export async function interceptRelay(
  page: Page,
  intercept: (packet: RelayPacket) => readonly RelayPacket[],
): Promise<void> {
  await page.routeWebSocket(/\/socket\.io\//, (socket) => {
    let sender = '';
    socket.connectToServer().onMessage((frame) => {
      if (typeof frame === 'string') {
        sender = packetFrame.exec(frame)?.[1] ?? '';
        if (sender === '') socket.send(frame);
        return;
      }
      for (const { from, bytes } of intercept({ from: sender, bytes: frame })) {
        socket.send(`451-${JSON.stringify(['relay', from, { _placeholder: true, num: 0 }])}`);
        socket.send(bytes);
      }
    });
  });
}
