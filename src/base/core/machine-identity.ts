// Identifies a machine by the UUID and serial numbers that both its firmware (SMBIOS) and its BMC report.

/** Lower-case UUIDs without hyphens, and serial numbers. It is empty if the machine reports none. */
export type MachineIdentity = readonly string[];

/** What vendors write into fields that they leave unset. Many machines share these values. */
const placeholder =
  /^(.)\1*$|^0?123456789|^03000200040005000006000700080009$|^(none|n\/?a|unknown|empty)$|default|not |o\.e\.m|serial/;

export function identityOf(values: readonly unknown[]): MachineIdentity {
  const normalized = values.flatMap((value) =>
    typeof value === 'string' ? value.trim().toLowerCase().replaceAll('-', '') : [],
  );
  return [...new Set(normalized.filter((value) => value !== '' && !placeholder.test(value)))];
}

export function isSameMachine(one: MachineIdentity, other: MachineIdentity): boolean {
  return one.flatMap(byteOrders).some((value) => other.includes(value));
}

/** SMBIOS stores the first three fields of a UUID little-endian, IPMI all 16 bytes, and BMCs follow either or neither. */
function byteOrders(value: string): readonly string[] {
  if (!/^[0-9a-f]{32}$/.test(value)) return [value];
  const reversed = (hex: string): string => (hex.match(/../g) ?? []).toReversed().join('');
  const swapped = (hex: string): string =>
    [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16)].map(reversed).join('') + hex.slice(16);
  const orders = [value, swapped(value)].flatMap((each) => [each, reversed(each)]);
  return [...orders, ...orders.map(swapped)];
}
