// What a comparison of two configurations needs to know about the keys.

/** These concern only the administrator's own computer, so each copy of the file may have other values. */
export function isPersonalKey(key: string): boolean {
  return /^(packages\.offline(_optional)?|(nodes\.\w+\.)?ssh)$/.test(key);
}

/** Files on the administrator's computer, whose directory differs between administrators. */
export function isLocalFileKey(key: string): boolean {
  return /^(files\.source|packages\.local|web\.nginx_include|slurm\.(include|prolog|epilog|job_submit|topology))$/.test(
    key,
  );
}

const namingKeys = ['hostname', 'name', 'path', 'address', 'to', 'type'];

/** An entry of a list is identified by its name, not by its position. */
export function entryName(entry: unknown): string {
  const values = namingKeys.map((key): unknown => Reflect.get(Object(entry), key));
  return values.find((value) => typeof value === 'string') ?? '';
}

/** The options of a service, and the arguments of a command, are free text that may hold a password. */
export function isShowable(value: string, lastKey: string): boolean {
  return /^[\p{L}\p{N}_.,:/+[\]-]{1,80}$/u.test(value) && !/pass|secret|token|auth|^command$/i.test(lastKey);
}
