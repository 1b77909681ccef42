/*
 * Adds fuel metering to a WebAssembly module, so that every call into it ends.
 *
 * QuickJS checks for an interrupt only between bytecode instructions, and one instruction, such as a call to
 * `indexOf` on a huge sparse array, can run for hours. Metering the engine itself bounds that work too. Unlike a
 * watchdog timer, it is deterministic and works on any thread.
 *
 * Each loop iteration costs one unit of fuel, and bulk memory instructions cost one unit per 16 bytes. The module
 * traps when the fuel is negative. See the WebAssembly Core Specification 2.0, chapter 5, for the encoding.
 */

const section = { global: 6, export: 7, code: 10 } as const;
const op = {
  unreachable: 0x00,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  globalGet: 0x23,
  globalSet: 0x24,
  const: 0x41,
  lessThan: 0x48,
  subtract: 0x6b,
  shiftRight: 0x76,
} as const;
const emptyBlockType = 0x40;
/** A mutable 32-bit global. Its initial value, 2^28, is the fuel for starting the engine. */
const mutableInt32 = [0x7f, 0x01, op.const, 0x80, 0x80, 0x80, 0x80, 0x01, op.end];

/** The indexes of the globals. Emscripten defines only the stack pointer, and metering adds the other two. */
const [stackPointer, fuel, byteCount] = [0, 1, 2];

function charge(amount: readonly number[]): number[] {
  return [
    ...[op.globalGet, fuel, ...amount, op.subtract, op.globalSet, fuel],
    ...[op.globalGet, fuel, op.const, 0, op.lessThan, op.if, emptyBlockType, op.unreachable, op.end],
  ];
}

const chargeIteration = charge([op.const, 1]);
/**
 * Instructions that charge fuel for a `memory.copy` or `memory.fill`. They are inserted just before it, where
 * the number of bytes is on top of the stack.
 */
const chargeBytes = [
  ...[op.globalSet, byteCount, op.globalGet, byteCount],
  ...charge([op.globalGet, byteCount, op.const, 4, op.shiftRight]),
];

/**
 * Returns a metered copy of the QuickJS module, which also exports the globals `fuel` and `stackPointer`.
 * Throws a `RangeError` if the module has an unexpected layout or instruction.
 */
export function addMetering(wasm: Uint8Array): Uint8Array<ArrayBuffer> {
  const reader = new Reader(wasm);
  const parts: ArrayLike<number>[] = [reader.bytes(8)];
  while (!reader.isAtEnd) {
    const id = reader.byte();
    const contents = rewriteSection(id, new Reader(reader.bytes(reader.integer())));
    parts.push([id], encodeInteger(contents.length), contents);
  }
  return concatenate(parts);
}

function rewriteSection(id: number, reader: Reader): Uint8Array {
  switch (id) {
    case section.global:
      if (reader.integer() !== 1) throw new RangeError('expected the stack pointer to be the only global');
      return concatenate([[3], reader.rest(), mutableInt32, mutableInt32]);
    case section.export: {
      const added = [exportGlobal('fuel', fuel), exportGlobal('stackPointer', stackPointer)];
      return concatenate([encodeInteger(reader.integer() + added.length), reader.rest(), ...added]);
    }
    case section.code: {
      const parts: ArrayLike<number>[] = [encodeInteger(reader.integer())];
      while (!reader.isAtEnd) {
        const body = meterFunction(reader.bytes(reader.integer()));
        parts.push(encodeInteger(body.length), body);
      }
      return concatenate(parts);
    }
    default:
      return reader.rest();
  }
}

function exportGlobal(name: string, index: number): number[] {
  return [name.length, ...Array.from(name, (letter) => letter.charCodeAt(0)), 0x03, index];
}

function meterFunction(body: Uint8Array): Uint8Array {
  const reader = new Reader(body);
  const parts: ArrayLike<number>[] = [];
  let copied = 0;
  const insert = (offset: number, code: readonly number[]): void => {
    parts.push(body.subarray(copied, offset), code);
    copied = offset;
  };
  // Each group of local variables has a count and a type.
  reader.skipIntegers(2 * reader.integer());
  while (!reader.isAtEnd) {
    const start = reader.offset;
    const opcode = reader.opcode();
    skipOperands(opcode, reader);
    if (opcode === op.loop) insert(reader.offset, chargeIteration);
    else if (opcode === memoryCopy || opcode === memoryFill) insert(start, chargeBytes);
  }
  return concatenate([...parts, body.subarray(copied)]);
}

const [memoryCopy, memoryFill] = [0xfc0a, 0xfc0b];

/** Inclusive ranges of opcodes, each with its number of LEB128 operands. */
const operandCounts = [
  [0x20, 0x24, 1], // variables
  [0x3f, 0x42, 1], // memory size and integer constants
  [0x45, 0xc4, 0], // arithmetic
  [0x28, 0x3e, 2], // loads and stores
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0b, 0x0b, 0], // end
  [0x0c, 0x0d, 1], // branches
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0xfc00, 0xfc07, 0], // saturating conversions
  [memoryCopy, memoryCopy, 2],
  [memoryFill, memoryFill, 1],
] as const;

function skipOperands(opcode: number, reader: Reader): void {
  const range = operandCounts.find((counts) => opcode >= counts[0] && opcode <= counts[1]);
  const [branchTable, float32, float64] = [0x0e, 0x43, 0x44];
  if (range !== undefined) reader.skipIntegers(range[2]);
  else if (opcode === branchTable) reader.skipIntegers(reader.integer() + 1);
  else if (opcode === float32) reader.bytes(4);
  else if (opcode === float64) reader.bytes(8);
  else throw new RangeError(`unknown WebAssembly opcode 0x${opcode.toString(16)}`);
}

class Reader {
  offset = 0;

  constructor(private readonly source: Uint8Array) {}

  get isAtEnd(): boolean {
    return this.offset >= this.source.length;
  }

  byte(): number {
    const byte = this.source[this.offset++];
    if (byte === undefined) throw new RangeError('the WebAssembly module is truncated');
    return byte;
  }

  bytes(length: number): Uint8Array {
    this.offset += length;
    return this.source.subarray(this.offset - length, this.offset);
  }

  rest(): Uint8Array {
    return this.bytes(this.source.length - this.offset);
  }

  /** Reads an unsigned LEB128 integer. */
  integer(): number {
    const byte = this.byte();
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * this.integer();
  }

  skipIntegers(count: number): void {
    for (let i = 0; i < count; i++) this.integer();
  }

  opcode(): number {
    const first = this.byte();
    return first === 0xfc ? 0xfc00 + this.integer() : first;
  }
}

function encodeInteger(value: number): number[] {
  return value < 0x80 ? [value] : [0x80 | (value & 0x7f), ...encodeInteger(value >>> 7)];
}

function concatenate(parts: readonly ArrayLike<number>[]): Uint8Array<ArrayBuffer> {
  const whole = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const part of parts) {
    whole.set(part, offset);
    offset += part.length;
  }
  return whole;
}
