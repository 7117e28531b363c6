// The few calls of etcd's JSON gateway that the lease needs, for etcd 3.3 and later.

import {leasePorts} from '../../../base/core/slurm-lease.ts';
import {errorText} from '../runtime.ts';
import type {HttpClient, System} from '../system/system.ts';

export type Entry = {
  readonly key: string;
  readonly value: string;
  readonly revision: string;
  /** The key is deleted when this lease ends. */
  readonly leaseId: string | null;
};

/** A key has that value, or was last changed at that revision. Revision '0' means that it does not exist. */
export type Condition = {readonly key: string} & ({readonly value: string} | {readonly revision: string});

export type Put = {readonly key: string; readonly value: string; readonly leaseId?: string};

/** Every call goes through a majority or rejects. A call that rejects may still have been applied. */
export type Etcd = {
  list(prefix: string): Promise<readonly Entry[]>;
  /** Writes if all conditions hold. In both cases it returns the entries under `prefix` as they are afterwards. */
  transact(conditions: readonly Condition[], puts: readonly Put[], prefix: string): Promise<readonly Entry[]>;
  remove(key: string): Promise<void>;
  grantLease(seconds: number): Promise<string>;
  /** False where the lease has expired. */
  renewLease(leaseId: string): Promise<boolean>;
  /** Also resolves where the lease has already ended. */
  revokeLease(leaseId: string): Promise<void>;
  /** What the member that responds knows. This call alone needs no majority. */
  status(): Promise<{readonly memberId: string; readonly leaderId: string | null}>;
  /** Only the leader accepts this. */
  transferLeadership(memberId: string): Promise<void>;
};

type RangeResponse = {readonly kvs?: readonly {key: string; value?: string; mod_revision: string; lease?: string}[]};

const requestTimeoutMs = 2500;

/** After this time without a response, the same request also goes to the next member. */
const hedgeAfterMs = 300;

const encode = (text: string): string => Buffer.from(text).toString('base64');
const decode = (text: string): string => Buffer.from(text, 'base64').toString();

/** Prefixes end with a slash, and '0' is the character after it. */
const rangeOf = (prefix: string): object => ({key: encode(prefix), range_end: encode(`${prefix.slice(0, -1)}0`)});

function entriesOf({kvs = []}: RangeResponse): readonly Entry[] {
  return kvs.map(({key, value = '', mod_revision, lease = null}) => ({
    key: decode(key),
    value: decode(value),
    revision: mod_revision,
    leaseId: lease,
  }));
}

/**
 * `addresses` in the order of preference. A request may reach several members, so all callers make theirs safe to
 * repeat.
 */
export function connectEtcd(system: System, http: HttpClient, addresses: readonly string[]): Etcd {
  const apiPaths = new Map<string, string>();
  let preferred = addresses;

  async function callMember<Result>(address: string, path: string, body: object): Promise<Result> {
    const api = apiPaths.get(address) ?? '/v3';
    const port = leasePorts.etcdClient;
    const sent = {address, port, path: `${api}/${path}`, body: JSON.stringify(body), timeoutMs: requestTimeoutMs};
    const response = await http({...sent, method: 'POST'});
    const text = response.body.toString();
    if (response.status === 404 && !text.startsWith('{')) {
      // etcd 3.3 has only /v3beta, and an upgraded member may have only /v3.
      apiPaths.set(address, api === '/v3' ? '/v3beta' : '/v3');
      if (api === '/v3') return callMember(address, path, body);
    }
    const parsed = text.startsWith('{') ? JSON.parse(text) : {error: text.slice(0, 200)};
    if (response.status === 200 && parsed.error === undefined) return parsed;
    throw new Error(`${address}: ${parsed.message ?? parsed.error?.message ?? parsed.error}`);
  }

  function call<Result>(path: string, body: object): Promise<Result> {
    const waiting = [...preferred];
    const errors: string[] = [];
    return new Promise((resolve, reject) => {
      const tryNext = (): void => {
        const address = waiting.shift();
        if (address === undefined) return;
        const cancelHedge = system.after(hedgeAfterMs, tryNext);
        callMember<Result>(address, path, body)
          .finally(cancelHedge)
          .then(
            (result) => {
              waiting.length = 0;
              preferred = [address, ...addresses.filter((other) => other !== address)];
              resolve(result);
            },
            (thrown: unknown) => {
              errors.push(errorText(thrown));
              if (errors.length === addresses.length) reject(new Error(`etcd: ${errors.toSorted().join('; ')}`));
              else tryNext();
            },
          );
      };
      tryNext();
    });
  }

  return {
    list: async (prefix) => entriesOf(await call<RangeResponse>('kv/range', rangeOf(prefix))),
    async transact(conditions, puts, prefix) {
      const read = {request_range: rangeOf(prefix)};
      const {responses} = await call<{responses: readonly {response_range?: RangeResponse}[]}>('kv/txn', {
        compare: conditions.map((condition) =>
          'value' in condition
            ? {key: encode(condition.key), target: 'VALUE', value: encode(condition.value)}
            : {key: encode(condition.key), target: 'MOD', mod_revision: condition.revision},
        ),
        success: [
          ...puts.map(({key, value, leaseId}) => ({
            request_put: {key: encode(key), value: encode(value), lease: leaseId},
          })),
          read,
        ],
        failure: [read],
      });
      const range = responses.at(-1)?.response_range;
      if (range === undefined) throw new Error('etcd: a transaction returned no range');
      return entriesOf(range);
    },
    async remove(key) {
      await call('kv/deleterange', {key: encode(key)});
    },
    grantLease: async (seconds) => (await call<{ID: string}>('lease/grant', {TTL: seconds})).ID,
    async renewLease(leaseId) {
      const {result} = await call<{result: {TTL?: string}}>('lease/keepalive', {ID: leaseId});
      return Number(result.TTL ?? 0) > 0;
    },
    async revokeLease(leaseId) {
      await call('kv/lease/revoke', {ID: leaseId}).catch((thrown: unknown) => {
        if (!errorText(thrown).includes('lease not found')) throw thrown;
      });
    },
    async status() {
      const {header, leader} = await call<{header: {member_id: string}; leader?: string}>('maintenance/status', {});
      return {memberId: header.member_id, leaderId: leader ?? null};
    },
    async transferLeadership(memberId) {
      await call('maintenance/transfer-leadership', {targetID: memberId});
    },
  };
}
