/**
 * The sustained rate of work allowed for each source of inputs. A unit of work is one handler call, one
 * action, or about a millisecond of computation.
 */
const unitsPerMs = 1;
const burstUnits = 3_000;
const fuelPerUnit = 100_000;
const charactersPerUnit = 10_000;

type Usage = { readonly fuel: number; readonly characters: number };

/**
 * Limits the rate of a program's work in cluster time, with one leaky bucket for each source of inputs. A peer that
 * floods a node therefore exhausts only its own share.
 */
export class WorkBudget {
  /** When each source's bucket will be empty. */
  private readonly emptyAtMs = new Map<string, number>();

  isExhausted(source: string, nowMs: number): boolean {
    return ((this.emptyAtMs.get(source) ?? nowMs) - nowMs) * unitsPerMs > burstUnits;
  }

  /** Charges one call, given its number of actions and the sandbox's usage before and after it. */
  charge(source: string, nowMs: number, actions: number, before: Usage, after: Usage): void {
    const computation =
      (after.fuel - before.fuel) / fuelPerUnit + (after.characters - before.characters) / charactersPerUnit;
    const fromMs = Math.max(nowMs, this.emptyAtMs.get(source) ?? nowMs);
    this.emptyAtMs.set(source, fromMs + (1 + actions + computation) / unitsPerMs);
  }
}
