// Checks the server's port before anything is installed or built, so it cannot use the server's own option parser.
import { createServer } from 'node:net';
import util from 'node:util';
import { ToolError } from './process.mjs';

/**
 * Throws a ToolError if the port that these server arguments select is in use. Other problems, such as invalid
 * arguments, are left for the server to report.
 * @param {readonly string[]} args
 */
export async function requireFreePort(args) {
  const { values } = util.parseArgs({
    args: [...args],
    strict: false,
    options: { port: { type: 'string', short: 'p' }, host: { type: 'string' } },
  });
  const port = Number(values.port ?? 3000);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) return;
  const isTaken = await new Promise((resolve) => {
    const probe = createServer((socket) => socket.destroy());
    probe.once('error', (error) => resolve('code' in error && error.code === 'EADDRINUSE'));
    probe.listen(port, String(values.host ?? '0.0.0.0'), () => probe.close(() => resolve(false)));
  });
  if (isTaken)
    throw new ToolError(`Port ${port} is taken. Try: npm start -- --port ${port < 65_535 ? port + 1 : 3000}`);
}
