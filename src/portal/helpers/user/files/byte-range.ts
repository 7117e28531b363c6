// Evaluates the range and conditional headers of a download (RFC 9110 §13–14).

/** The request headers that select which bytes of a file are sent (RFC 9110 §13–14). */
export type RangeRequest = {
  readonly range: string | null;
  readonly ifRange: string | null;
  readonly ifNoneMatch: string | null;
};

export type RangeResponse =
  | {readonly status: 200; readonly from: 0; readonly length: number}
  | {readonly status: 206; readonly from: number; readonly length: number}
  | {readonly status: 304}
  | {readonly status: 416};

/**
 * Multiple ranges, units other than bytes and malformed ranges get the whole file, as RFC 9110 §14.2 allows. `If-Range`
 * must match the strong ETag. A date or a weak ETag also gets the whole file.
 */
export function chooseRange(requested: RangeRequest, size: number, tag: string): RangeResponse {
  if (requested.ifNoneMatch !== null && matchesAny(requested.ifNoneMatch, tag)) return {status: 304};
  const whole = {status: 200, from: 0, length: size} as const;
  if (requested.range === null || (requested.ifRange !== null && requested.ifRange.trim() !== tag)) return whole;
  // The pattern has no adjacent whitespace groups, which would take quadratic time on a header full of spaces.
  const parts = /^bytes\s*=\s*(?:(\d{1,15})\s*)?-\s*(\d{0,15})$/i.exec(requested.range.trim());
  const [, first = '', last = ''] = parts ?? [];
  if (parts === null || (first === '' && last === '')) return whole;
  if (first === '') {
    const length = Math.min(Number(last), size);
    return length === 0 ? {status: 416} : {status: 206, from: size - length, length};
  }
  const from = Number(first);
  const end = last === '' ? size - 1 : Math.min(Number(last), size - 1);
  if (last !== '' && Number(last) < from) return whole;
  if (from >= size) return {status: 416};
  return {status: 206, from, length: end - from + 1};
}

/** If-None-Match uses weak comparison (RFC 9110 §13.1.2). */
function matchesAny(header: string, tag: string): boolean {
  if (header.trim() === '*') return true;
  return header.split(',').some((one) => one.trim().replace(/^W\//, '') === tag);
}
