import {
  createSeedOptions,
  runSeedSimulation,
  type SeedSimulationReport,
  type SimulationTask,
} from '../../src/index.js';

/** Simulates one seed. The seed pool's threads call this. */
export function runSeed(task: SimulationTask, seed: number): SeedSimulationReport {
  return runSeedSimulation(createSeedOptions(task, seed));
}
