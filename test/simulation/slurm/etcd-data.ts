// The keys and leases on which a majority of etcd agrees, with the requests of its JSON gateway.

import type {HttpResponse} from '../../../src/controller/supervisor/system/system.ts';

type Stored = {key: string; value: string; mod_revision: string; lease: string | undefined};

const decode = (text: string): string => Buffer.from(text, 'base64').toString();

export const jsonResponse = (body: object, status = 200): HttpResponse => ({
  status,
  body: Buffer.from(JSON.stringify(body)),
});

const leaseNotFound = jsonResponse({error: 'etcdserver: requested lease not found', code: 5}, 404);

export class EtcdData {
  /** The seconds for which each lease was granted. */
  readonly leases = new Map<string, number>();
  readonly #entries = new Map<string, Stored>();
  readonly #ranges = new Map<string, HttpResponse>();
  readonly #onChange: (key: string, value: string | null) => void;
  #revision = 1;
  #lastLease = 0;

  constructor(onChange: (key: string, value: string | null) => void) {
    this.#onChange = onChange;
  }

  grant(seconds: number): string {
    const id = `${++this.#lastLease}`;
    this.leases.set(id, seconds);
    return id;
  }

  revoke(id: string): HttpResponse {
    if (!this.leases.delete(id)) return leaseNotFound;
    for (const [key, {lease}] of this.#entries) if (lease === id) this.#delete(key);
    return jsonResponse({});
  }

  range(body: string): HttpResponse {
    if (!this.#ranges.has(body)) this.#ranges.set(body, jsonResponse(this.#read(JSON.parse(body))));
    return this.#ranges.get(body);
  }

  deleteRange({key}): HttpResponse {
    this.#delete(decode(key));
    return jsonResponse({});
  }

  transact({compare, success, failure}): HttpResponse {
    const holds = compare.every(({key, target, value, mod_revision}) => {
      const stored = this.#entries.get(decode(key));
      return target === 'VALUE' ? stored?.value === value : (stored?.mod_revision ?? '0') === mod_revision;
    });
    const requests = holds ? success : failure;
    if (requests.some(({request_put: put}) => put?.lease !== undefined && !this.leases.has(put.lease)))
      return leaseNotFound;
    this.#revision += 1;
    const responses = requests.map(({request_put: put, request_range: range}) => {
      if (put === undefined) return {response_range: this.#read(range)};
      const {key, value, lease} = put;
      this.#entries.set(decode(key), {key, value, lease, mod_revision: `${this.#revision}`});
      this.#ranges.clear();
      this.#onChange(decode(key), decode(value));
      return {response_put: {}};
    });
    return jsonResponse({responses});
  }

  /** Like the gateway, this omits an empty list. */
  #read(range: {key: string; range_end: string}): {kvs?: Stored[]} {
    const [from, to] = [decode(range.key), decode(range.range_end)];
    const keys = [...this.#entries.keys()].filter((key) => key >= from && key < to).toSorted();
    return keys.length === 0 ? {} : {kvs: keys.map((key) => this.#entries.get(key))};
  }

  #delete(key: string): void {
    if (!this.#entries.delete(key)) return;
    this.#ranges.clear();
    this.#onChange(key, null);
  }
}
