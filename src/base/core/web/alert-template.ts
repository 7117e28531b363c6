// The body template of a webhook: a JSON value whose strings may contain placeholders such as {{subject}}.
//
// Values are inserted into the parsed template, which is serialised afterwards. They therefore cannot change its
// structure, and they are not searched for placeholders themselves.

export const placeholderNames = [
  'id',
  'cluster',
  'sender',
  'state',
  'action',
  'level',
  'key',
  'subject',
  'text',
  'code_block',
] as const;

export type PlaceholderValues = Readonly<Record<(typeof placeholderNames)[number], string>>;

const placeholder = /\{\{\s*([^{}\s]*)\s*\}\}/g;

/** The strings of a JSON value, without its keys. */
export function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

export function unknownPlaceholders(template: string): readonly string[] {
  return stringsIn(JSON.parse(template))
    .flatMap((text) => [...text.matchAll(placeholder)])
    .filter(([, name]) => !placeholderNames.some((known) => known === name))
    .map(([whole]) => whole);
}

export function usesPlaceholder(template: string, wanted: (typeof placeholderNames)[number]): boolean {
  return [...template.matchAll(placeholder)].some(([, name]) => name === wanted);
}

/** Both the template and the result are JSON. */
export function fillTemplate(template: string, values: PlaceholderValues): string {
  const byName = new Map(Object.entries(values));
  return JSON.stringify(JSON.parse(template), (_key, value: unknown) =>
    typeof value === 'string' ? value.replaceAll(placeholder, (whole, name) => byName.get(name) ?? whole) : value,
  );
}
