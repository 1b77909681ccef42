// The baseline of the load test: plain socket.io rooms on one server, without validation, identity proofs or
// limits.
import { createServer } from 'node:http';
import process from 'node:process';
import { Server } from 'socket.io';

const http = createServer((_request, response) => {
  const { user, system } = process.cpuUsage();
  const memory = process.memoryUsage.rss();
  response.end(
    `process_cpu_seconds_total ${(user + system) / 1e6}\nprocess_resident_memory_bytes ${memory}\n`,
  );
});
new Server(http).on('connection', (socket) => {
  socket.on('open', (_request, answer) => answer({ ok: true, code: socket.id }));
  socket.on('apply', ({ code, nodeId }, answer) =>
    answer({ ok: true, ticket: { nodeId }, policy: { code } }),
  );
  socket.on('join', ({ ticket: { nodeId }, policy: { code } }, answer) => {
    void socket.join(code);
    socket.to(code).emit('memberJoined', { nodeId });
    answer({ ok: true, code, members: [] });
  });
});
http.listen(Number(process.argv[2]), '127.0.0.1');
