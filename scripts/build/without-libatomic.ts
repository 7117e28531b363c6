// Removes the dependency on libatomic from the Node executable. A minimal Debian 12 does not have libatomic1, and
// without this patch the single executable would not start there.

/**
 * Node for x64 imports one function from libatomic, `__atomic_compare_exchange`, and calls it only for 8-byte values,
 * which the CPU handles in one instruction. This function writes that instruction into the padding after the
 * executable's code, binds the symbol to it, and removes the library from the dependencies (ELF gABI chapters 4 and 5).
 *
 * Every assumption is verified first, and any surprise throws and fails the build. An executable that does not depend
 * on libatomic is returned unchanged; once that is true of the pinned Node, delete this file.
 */
export function withoutLibatomic(program: Buffer): Buffer {
  const elf = readElf(Buffer.from(program));
  const needed = dynamicEntries(elf).find(({tag, value}) => tag === tags.needed && nameAt(elf, value) === library);
  if (needed === undefined) return program;
  const symbol = importedSymbolIndex(elf);
  verifyCallSites(elf, symbol);
  const address = placeCode(elf);
  defineSymbol(elf, symbol, address);
  removeVersionRequirements(elf);
  removeNeededEntry(elf, needed.at);
  return elf.bytes;
}

const library = 'libatomic.so.1';
const functionName = '__atomic_compare_exchange';
const tags = {needed: 1n, verneed: 0x6ffffffen, verneedNum: 0x6fffffffn} as const;

/**
 * The replacement: bool __atomic_compare_exchange(size, pointer, expected, desired, …). It traps unless the size is 8,
 * and stores the previous value in `expected`.
 */
const code = Buffer.from(
  [
    '4883ff08', // cmp $8, %rdi
    '7512', // jne trap
    '488b02', // mov (%rdx), %rax
    '488b09', // mov (%rcx), %rcx
    'f0480fb10e', // lock cmpxchg %rcx, (%rsi)
    '488902', // mov %rax, (%rdx)
    '0f94c0', // sete %al
    'c3', // ret
    '0f0b', // trap: ud2
  ].join(''),
  'hex',
);

/** Entry sizes in bytes: Elf64_Dyn, Elf64_Sym, Elf64_Rela, and one stub of `.plt`. */
const entryBytes = {dynamic: 16, symbol: 24, relocation: 24, pltStub: 16} as const;

type Section = {readonly name: string; readonly address: number; readonly offset: number; readonly size: number};
type Elf = {readonly bytes: Buffer; readonly sections: ReadonlyMap<string, Section & {readonly index: number}>};

function readElf(bytes: Buffer): Elf {
  // The ELF magic, then 64-bit class, little-endian encoding and machine x86-64.
  if (bytes.readUInt32BE(0) !== 0x7f454c46 || bytes[4] !== 2 || bytes[5] !== 1 || bytes.readUInt16LE(18) !== 62)
    throw new Error('the executable is not an x86-64 ELF file');
  // e_shoff, e_shentsize, e_shnum and e_shstrndx of the ELF header.
  const [at, each, count, names] = [
    Number(bytes.readBigUInt64LE(0x28)),
    bytes.readUInt16LE(0x3a),
    bytes.readUInt16LE(0x3c),
    bytes.readUInt16LE(0x3e),
  ];
  const headers = Array.from({length: count}, (_, index) => {
    const header = at + index * each;
    const number = (offset: number): number => Number(bytes.readBigUInt64LE(header + offset));
    // sh_name, sh_addr, sh_offset and sh_size.
    return {index, nameAt: bytes.readUInt32LE(header), address: number(16), offset: number(24), size: number(32)};
  });
  const table = headers[names]?.offset ?? 0;
  const named = headers.map((header) => ({...header, name: textAt(bytes, table + header.nameAt)}));
  return {bytes, sections: new Map(named.map((section) => [section.name, section]))};
}

function textAt(bytes: Buffer, at: number): string {
  return bytes.toString('latin1', at, bytes.indexOf(0, at));
}

function section({sections}: Elf, name: string) {
  const found = sections.get(name);
  if (found === undefined) throw new Error(`the executable has no section ${name}`);
  return found;
}

function nameAt(elf: Elf, value: number): string {
  return textAt(elf.bytes, section(elf, '.dynstr').offset + value);
}

function dynamicEntries(elf: Elf): readonly {readonly at: number; readonly tag: bigint; readonly value: number}[] {
  const {offset, size} = section(elf, '.dynamic');
  return Array.from({length: size / entryBytes.dynamic}, (_, n) => offset + n * entryBytes.dynamic).map((at) => ({
    at,
    tag: elf.bytes.readBigUInt64LE(at),
    value: Number(elf.bytes.readBigUInt64LE(at + 8)),
  }));
}

/** Returns the function's index in the dynamic symbol table. Throws if anything else is imported from the library. */
function importedSymbolIndex(elf: Elf): number {
  const {offset, size} = section(elf, '.dynsym');
  const foreign = new Set(versionsOf(elf, library));
  const versions = section(elf, '.gnu.version').offset;
  const found = Array.from({length: size / entryBytes.symbol}, (_, index) => index).filter((index) =>
    foreign.has(elf.bytes.readUInt16LE(versions + index * 2) & 0x7fff),
  );
  const names = found.map((index) => nameAt(elf, elf.bytes.readUInt32LE(offset + index * entryBytes.symbol)));
  const [only] = found;
  if (only === undefined || names.join() !== functionName)
    throw new Error(`expected only ${functionName} from ${library}, found: ${names.join(', ')}`);
  return only;
}

/**
 * Verifies that every call (0xe8) sets the size to 8 with `mov $8, %edi` shortly before, and that none is a jump
 * (0xe9).
 */
function verifyCallSites(elf: Elf, symbol: number): void {
  const plt = pltStubAddress(elf, symbol);
  const {offset, address, size} = section(elf, '.text');
  const size8 = Buffer.from('bf08000000', 'hex');
  let calls = 0;
  for (const opcode of [0xe8, 0xe9]) {
    for (
      let at = elf.bytes.indexOf(opcode, offset);
      at >= 0 && at < offset + size - 5;
      at = elf.bytes.indexOf(opcode, at + 1)
    ) {
      if (address + (at - offset) + 5 + elf.bytes.readInt32LE(at + 1) !== plt) continue;
      calls += 1;
      const before = elf.bytes.subarray(at - 48, at);
      if (opcode !== 0xe8 || !before.includes(size8))
        throw new Error(`${functionName} is called with a size other than 8`);
    }
  }
  if (calls === 0) throw new Error(`no call of ${functionName} was found`);
}

/** Returns the address of the stub in `.plt` that jumps through the symbol's GOT slot. */
function pltStubAddress(elf: Elf, symbol: number): number {
  const rela = section(elf, '.rela.plt');
  const slots = Array.from(
    {length: rela.size / entryBytes.relocation},
    (_, n) => rela.offset + n * entryBytes.relocation,
  )
    .filter((at) => Number(elf.bytes.readBigUInt64LE(at + 8) >> 32n) === symbol)
    .map((at) => Number(elf.bytes.readBigUInt64LE(at)));
  const plt = section(elf, '.plt');
  for (let at = 0; at < plt.size; at += entryBytes.pltStub) {
    // A stub starts with the 6-byte instruction `jmp *offset(%rip)`.
    const isJump = elf.bytes.readUInt16BE(plt.offset + at) === 0xff25;
    const target = plt.address + at + 6 + elf.bytes.readInt32LE(plt.offset + at + 2);
    if (isJump && slots.includes(target)) return plt.address + at;
  }
  throw new Error(`${functionName} is not called through .plt`);
}

/**
 * Writes the code into the zero padding at the end of the executable segment, extends the segment, and returns its
 * address.
 */
function placeCode({bytes}: Elf): number {
  // e_phoff, e_phentsize and e_phnum of the ELF header.
  const headers = Number(bytes.readBigUInt64LE(0x20));
  const [each, count] = [bytes.readUInt16LE(0x36), bytes.readUInt16LE(0x38)];
  for (let at = headers; at < headers + each * count; at += each) {
    // p_type is PT_LOAD, and p_flags contains PF_X.
    const isCode = bytes.readUInt32LE(at) === 1 && (bytes.readUInt32LE(at + 4) & 1) === 1;
    if (!isCode) continue;
    // p_offset, p_vaddr and p_filesz.
    const [offset, address, size] = [8, 16, 32].map((field) => Number(bytes.readBigUInt64LE(at + field)));
    if (offset === undefined || address === undefined || size === undefined) break;
    const room = Math.ceil((offset + size) / 16) * 16;
    const end = room + code.length;
    const isFree = bytes.subarray(offset + size, end).every((byte) => byte === 0);
    if (!isFree || Math.ceil((offset + size) / 4096) * 4096 < end) break;
    code.copy(bytes, room);
    // p_filesz and p_memsz.
    for (const field of [32, 40]) bytes.writeBigUInt64LE(BigInt(end - offset), at + field);
    return address + room - offset;
  }
  throw new Error('there is not enough padding at the end of the executable segment');
}

function defineSymbol(elf: Elf, symbol: number, address: number): void {
  const {bytes} = elf;
  const at = section(elf, '.dynsym').offset + symbol * entryBytes.symbol;
  // With STV_HIDDEN, glibc binds the symbol to this executable without a name or version lookup (elf/dl-lookup.c).
  bytes.writeUInt8(2, at + 5);
  // st_shndx, st_value and st_size, then version index 1 (unversioned).
  bytes.writeUInt16LE(section(elf, '.text').index, at + 6);
  bytes.writeBigUInt64LE(BigInt(address), at + 8);
  bytes.writeBigUInt64LE(BigInt(code.length), at + 16);
  bytes.writeUInt16LE(1, section(elf, '.gnu.version').offset + symbol * 2);
}

type VersionRequirement = {
  readonly at: number;
  readonly file: string;
  readonly next: number;
  readonly versions: readonly number[];
};

/** Walks the linked list of Elf64_Verneed entries, each with its list of Elf64_Vernaux version indexes. */
function versionRequirements(elf: Elf): readonly VersionRequirement[] {
  const {bytes} = elf;
  const found: VersionRequirement[] = [];
  for (let at = section(elf, '.gnu.version_r').offset, next = 1; next !== 0; at += next) {
    next = bytes.readUInt32LE(at + 12);
    const versions: number[] = [];
    for (let one = at + bytes.readUInt32LE(at + 8), left = bytes.readUInt16LE(at + 2); left > 0; left -= 1) {
      versions.push(bytes.readUInt16LE(one + 6));
      one += bytes.readUInt32LE(one + 12);
    }
    found.push({at, file: nameAt(elf, bytes.readUInt32LE(at + 4)), next, versions});
  }
  return found;
}

function versionsOf(elf: Elf, file: string): readonly number[] {
  return versionRequirements(elf).find((need) => need.file === file)?.versions ?? [];
}

/**
 * Removes the library's version requirements. The loader refuses to start if they refer to a library that is not
 * loaded.
 */
function removeVersionRequirements(elf: Elf): void {
  const {bytes} = elf;
  const all = versionRequirements(elf);
  const at = all.findIndex(({file}) => file === library);
  const [removed, before] = [all[at], all[at - 1]];
  if (removed === undefined || (before === undefined && removed.next === 0))
    throw new Error(`cannot remove the version requirements of ${library}`);
  if (before !== undefined) bytes.writeUInt32LE(removed.next === 0 ? 0 : before.next + removed.next, before.at + 12);
  for (const entry of dynamicEntries(elf)) {
    if (entry.tag === tags.verneed && before === undefined)
      bytes.writeBigUInt64LE(BigInt(entry.value + removed.next), entry.at + 8);
    if (entry.tag === tags.verneedNum) bytes.writeBigUInt64LE(BigInt(entry.value - 1), entry.at + 8);
  }
}

/** Removes the DT_NEEDED entry by moving the following entries up. The table ends with zeros. */
function removeNeededEntry(elf: Elf, at: number): void {
  const {offset, size} = section(elf, '.dynamic');
  elf.bytes.copyWithin(at, at + entryBytes.dynamic, offset + size);
  elf.bytes.fill(0, offset + size - entryBytes.dynamic, offset + size);
}
