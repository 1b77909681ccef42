/** Init script that makes every WebSocket fail to connect, as behind a proxy without WebSocket support. */
export function blockWebSocket(): void {
  window.WebSocket = class extends WebSocket {
    constructor() {
      // Browsers refuse to connect to port 1.
      super('ws://127.0.0.1:1');
    }
  };
}
