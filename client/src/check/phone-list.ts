import { signal } from '@preact/signals';
import { signalingLimits } from '@quorate/shared/wire';
import type { SoFar } from './findings.js';
import type { Report } from './messages.js';

/** One row in the host's list of phones. The browser and results are self-reported by the phone. */
export type Phone = {
  readonly number: number;
  /** The browser and device type, such as `Chrome/phone`. */
  readonly browser: string;
  readonly found: SoFar;
  /** Whether the phone's page is currently connected. */
  readonly isHere: boolean;
};

type Line = Phone & { readonly member: string };

/** The host's list of phone reports. A phone's row stays after it leaves and is reused when it returns. */
export class PhoneList {
  readonly phones = signal<readonly Phone[]>([]);
  /** The rows, keyed by device id. */
  readonly #lines = new Map<string, Line>();

  /**
   * Records a report and returns the phone's number. Returns null if the list is full or the member has
   * already reported for another device.
   */
  note(member: string, { device, browser, found }: Report): number | null {
    const known = this.#lines.get(device);
    if (known === undefined && this.#lines.size >= signalingLimits.membersMax) return null;
    for (const [other, line] of this.#lines) if (line.member === member && other !== device) return null;
    const number = known?.number ?? this.#lines.size + 1;
    // Merge the results, so that an interrupted second check keeps those of the first.
    this.#lines.set(device, { number, browser, found: { ...known?.found, ...found }, isHere: true, member });
    this.#show();
    return number;
  }

  setMembers(members: readonly string[]): void {
    for (const [device, line] of this.#lines)
      this.#lines.set(device, { ...line, isHere: members.includes(line.member) });
    this.#show();
  }

  /**
   * Returns the newest other connected phone whose direct link to the host did not fail, or null if there is
   * none. A probe to that phone tests only the network between the two.
   */
  neighbourOf(member: string): string | null {
    const fits = ({ isHere, found }: Line) => isHere && (found.direct === 'ok' || found.direct === 'untried');
    return [...this.#lines.values()].findLast((line) => line.member !== member && fits(line))?.member ?? null;
  }

  #show(): void {
    this.phones.value = [...this.#lines.values()];
  }
}
