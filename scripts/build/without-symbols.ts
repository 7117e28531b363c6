// Strips symbols and debug data from the Node executable. They are a fifth of the file that is copied to every
// controller.

/**
 * Does what `strip` does. `strip` cannot be used, because an npm installation builds the executable on the operator's
 * host, which may lack binutils.
 *
 * Symbols and debug data follow everything that is loaded at run time. So the file is truncated there, and a new table
 * of the remaining sections is appended. Their addresses and indexes do not change (ELF gABI chapter 4). An executable
 * with a different layout is returned unchanged.
 */
export function withoutSymbols(program: Buffer): Buffer {
  // The ELF magic, then 64-bit class and little-endian encoding.
  if (program.readUInt32BE(0) !== 0x7f454c46 || program[4] !== 2 || program[5] !== 1) return program;
  const table = Number(program.readBigUInt64LE(tableAt));
  const count = program.readUInt16LE(countAt);
  const headers = Array.from({length: count}, (_, n) =>
    Buffer.from(program.subarray(table + n * sectionHeaderBytes, table + n * sectionHeaderBytes + sectionHeaderBytes)),
  );
  const loaded = headers.findLastIndex(isLoaded) + 1;
  const names = headers[program.readUInt16LE(namesAt)];
  const kept = headers.slice(0, loaded);
  if (names === undefined || loaded === 0 || loaded >= count || !kept.slice(1).every(isLoaded)) return program;
  const end = Math.max(...kept.map(endOf), ...segmentEnds(program));
  if (headers.slice(loaded).some((header) => offsetOf(header) < end)) return program;

  const text = program.subarray(offsetOf(names), endOf(names));
  names.writeBigUInt64LE(BigInt(end), 0x18);
  const at = Math.ceil((end + text.length) / 8) * 8;
  const result = Buffer.concat([program.subarray(0, end), text, Buffer.alloc(at - end - text.length), ...kept, names]);
  result.writeBigUInt64LE(BigInt(at), tableAt);
  result.writeUInt16LE(loaded + 1, countAt);
  result.writeUInt16LE(loaded, namesAt);
  return result;
}

/** The offsets of e_shoff, e_shnum and e_shstrndx in the ELF header. */
const [tableAt, countAt, namesAt] = [0x28, 0x3c, 0x3e];
/** The size of one section header. */
const sectionHeaderBytes = 64;
/** SHT_NOBITS, the type of a section that occupies no space in the file. */
const noBits = 8;

/** SHF_ALLOC marks a section that is loaded at run time. */
function isLoaded(header: Buffer): boolean {
  return (header.readBigUInt64LE(8) & 2n) === 2n;
}

function offsetOf(header: Buffer): number {
  return Number(header.readBigUInt64LE(0x18));
}

function endOf(header: Buffer): number {
  return header.readUInt32LE(4) === noBits ? 0 : offsetOf(header) + Number(header.readBigUInt64LE(0x20));
}

function segmentEnds(program: Buffer): readonly number[] {
  const [at, each, count] = [
    Number(program.readBigUInt64LE(0x20)),
    program.readUInt16LE(0x36),
    program.readUInt16LE(0x38),
  ];
  return Array.from({length: count}, (_, n) => at + n * each).map(
    (header) => Number(program.readBigUInt64LE(header + 8)) + Number(program.readBigUInt64LE(header + 32)),
  );
}
