// npm run swarm: the simulator's large runs of every protocol. An argument such as 0.01 runs that fraction of the seeds.
import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { planSwarmSimulations } from './swarm-plan.js';

const fraction = Number(process.argv[2] ?? 1);
if (!(fraction > 0 && fraction <= 1)) {
  console.error(
    'error: the argument is the fraction of seeds to run, and must be greater than 0 and at most 1.',
  );
  process.exit(1);
}

const simulator = fileURLToPath(new URL('sim.js', import.meta.url));
let failed = 0;
for (const { protocol, nodes, seeds } of planSwarmSimulations(fraction)) {
  console.error(`${protocol} with ${nodes} nodes, ${seeds} seeds`);
  const args = ['--protocol', protocol, '--nodes', String(nodes), '--seeds', String(seeds)];
  const { status, error } = spawnSync(process.execPath, [simulator, ...args], { stdio: 'inherit' });
  if (error !== undefined) throw error;
  if (status !== 0) failed += 1;
}
if (failed > 0) {
  console.error(`error: ${failed} of these runs violated an invariant or could not be decided.`);
  process.exitCode = 1;
}
