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
  socket.onAny((_event, { nodeId, code = socket.id }: { nodeId: string; code?: string }, answer) => {
    void socket.join(code);
    socket.to(code).emit('memberJoined', { nodeId });
    answer({ ok: true, code, members: [] });
  });
});
http.listen(Number(process.argv[2]), '127.0.0.1');
